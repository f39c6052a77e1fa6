/** Reads a class file, resolves the fields that it names, and plans its injected fields. */
package dev.redflag.instrument.classfile;
