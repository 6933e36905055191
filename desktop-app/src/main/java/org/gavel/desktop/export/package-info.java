/**
 * Writes a picture of a screen as a PNG file. {@link org.gavel.desktop.export.Picture} decides when a screen
 * has enough data to be captured.
 *
 * <p>The app's option {@code --snapshot} uses it. Tested in {@code PictureTest}.
 */
package org.gavel.desktop.export;
