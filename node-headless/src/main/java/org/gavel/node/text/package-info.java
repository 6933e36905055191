/**
 * Reads text that users have written. This package detects file encodings, parses lenient JSON, suggests corrections
 * for misspelt words, and rejects options that are out of range.
 *
 * <p>It follows Unicode section 23.8 (byte order mark), RFC 8259 extended with trailing commas and comments, and
 * Damerau (1964) on the four kinds of typing error.
 *
 * <p>A text is either read as it was meant or rejected with a clear reason, and nothing is guessed silently. Only this
 * package decodes files that users can edit. A code page is guessed only for a list of lots or guests, which the user
 * reviews before it is used.
 *
 * <p>The tests are {@code SavedTextTest}, {@code SavedJsonTest} and {@code SpellingTest}.
 */
package org.gavel.node.text;
