/** Formats tables, writes to standard output and standard error, and defines the exit codes. */
package org.gavel.node.cli.output;
