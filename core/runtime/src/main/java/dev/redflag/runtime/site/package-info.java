/** The registry of sites and classes, and the binding of each site to its field. */
package dev.redflag.runtime.site;
