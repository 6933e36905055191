/**
 * Parses and writes amounts and currencies, for the terminal, the shell and the desktop app alike. Input with one
 * meaning is accepted. Ambiguous input is rejected with a message that gives both meanings and says what to type.
 */
package org.gavel.protocol.money;
