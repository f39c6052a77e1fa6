/** {@code redflag confirm}: reruns a command with a steered schedule, to force its findings. */
package dev.redflag.cli.confirm;
