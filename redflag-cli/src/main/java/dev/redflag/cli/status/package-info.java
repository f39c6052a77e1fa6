/** Exit statuses, and the exception that ends a command with one. */
package dev.redflag.cli.status;
