/** The classes that instrumented code calls. Every class loader can see this package. */
package java.redflag;
