/**
 * The window around the screens: navigation, themes, keyboard shortcuts and the connection to a cluster.
 * {@link org.gavel.desktop.shell.MainWindow} assembles it, and {@link org.gavel.desktop.shell.Pump} is the only way
 * onto the JavaFX thread. {@code ReplayController} keeps the stories and the recording of the feed.
 *
 * <p>Invariants: at most one tick is in flight; opening or closing a feed never blocks the JavaFX thread.
 *
 * <p>See docs/reference/desktop-app.md. Tested in {@code MainWindowTest}, {@code ReplayControllerTest} and
 * {@code StyleSheetTest}.
 */
package org.gavel.desktop.shell;
