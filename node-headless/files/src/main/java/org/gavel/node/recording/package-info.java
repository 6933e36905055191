/**
 * Recording files, which hold the statuses and trace events that a monitor received. The desktop app's replay and
 * {@code gavel-node explain --file} read the same files.
 *
 * <p>{@code protocol.monitor.RecordingLines} defines the format, and {@code protocol.monitor.MonitorJson} encodes the
 * statuses and events. A file reads back as it was written, and its times never decrease. A recording is limited to
 * {@code TraceFile.LINES_MAX} lines and to a quarter of the heap. The desktop app's {@code ReplayFeedTest} tests this
 * package.
 */
package org.gavel.node.recording;
