/**
 * Cleans and compares names, and words numbers. All functions are pure and behave the same in every locale.
 * {@link org.gavel.protocol.text.PlainText} sanitises text from other parties for display.
 */
package org.gavel.protocol.text;
