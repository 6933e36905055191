/**
 * Words what the terminal and the desktop app both say, escapes markup, and suggests corrections for misspelt words.
 * The suggestions follow Damerau (1964) on the four kinds of typing error.
 */
package org.gavel.node.text;
