/**
 * Parses the times, days, lot numbers, titles, categories and sellers that users type. All parsers are pure functions
 * and behave the same in every locale.
 */
package org.gavel.protocol.notation;
