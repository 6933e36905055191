/**
 * Reads and writes the files that users can edit. It detects encodings, parses lenient JSON, and replaces files
 * atomically.
 *
 * <p>It follows Unicode section 23.8 (byte order mark), and RFC 8259 extended with trailing commas and comments.
 *
 * <p>A text is either read as it was meant or rejected with a clear reason, and nothing is guessed silently. Only this
 * package decodes such files. A code page is guessed only for a list of lots or guests, which the user reviews before
 * it is used.
 */
package org.gavel.node.files;
