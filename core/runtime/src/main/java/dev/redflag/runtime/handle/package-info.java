/** Finds the location that a VarHandle, method handle, field updater or Unsafe accesses. */
package dev.redflag.runtime.handle;
