/** The commands: their options and help. The other packages do their work. */
package dev.redflag.cli.command;
