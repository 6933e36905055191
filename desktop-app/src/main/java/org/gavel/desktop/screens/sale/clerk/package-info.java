/**
 * The clerk's tab. {@code ClerkLine} parses what the clerk types, and {@code ClerkController} sends it and handles the
 * answer. The focus stays in one input line, and rejections appear below it.
 */
package org.gavel.desktop.screens.sale.clerk;
