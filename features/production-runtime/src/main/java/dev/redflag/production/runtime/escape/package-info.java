/** Which objects other threads can get at, by reachability. */
package dev.redflag.production.runtime.escape;
