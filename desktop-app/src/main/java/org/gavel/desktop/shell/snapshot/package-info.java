/**
 * Prepares what a snapshot shows: the printable page of notes about an election, and the position in a recording.
 *
 * <p>The app's option {@code --snapshot} uses it. Tested in {@code NotesPageTest} and {@code RecordedPictureTest}.
 */
package org.gavel.desktop.shell.snapshot;
