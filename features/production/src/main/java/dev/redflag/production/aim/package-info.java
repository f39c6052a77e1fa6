/** Reads the files of the option {@code aim}. */
package dev.redflag.production.aim;
