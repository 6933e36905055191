/**
 * Starts the desktop app: parses the options, checks the display and the native libraries, has the launcher start a
 * second JVM from a copy of the jar, and opens the window or writes a snapshot.
 *
 * <p>See docs/reference/desktop-app.md. Tested in {@code DesktopOptionsTest}, {@code DisplayTest} and
 * {@code WindowProcessIT}.
 */
package org.gavel.desktop.launch;
