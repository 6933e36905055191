/**
 * Contains the program {@code gavel-node}, which runs a server node or acts as a client in a terminal.
 *
 * <p>{@link org.gavel.node.cli.GavelNode} lists the commands. Each command is one class in {@code admin},
 * {@code bidding}, {@code sale}, {@code shell} or {@code verification}. These packages use {@code command}, which uses
 * {@code options}, which uses {@code output}.
 *
 * <p>Every failure prints one line on standard error and sets the exit code of its kind. Standard output carries only
 * results, one JSON object per line with {@code --json}. docs/reference/commands.md and json.md are the contract.
 */
package org.gavel.node.cli;
