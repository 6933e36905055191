/**
 * Recording and replay. {@link org.gavel.desktop.model.replay.Recorder} keeps the statuses and events that the app
 * receives, and {@link org.gavel.desktop.model.replay.ReplayFeed} plays them back. {@code TraceFile} defines the
 * JSON Lines format.
 *
 * <p>Invariants: a replay sends nothing and changes nothing; seeking backwards gives the same state as playing from
 * the beginning to that position.
 *
 * <p>Limits: {@code Recorder.MOMENTS_MAX}, {@code STATUSES_MAX} and {@code TraceFile.LINES_MAX}. Tested in {@code ReplayFeedTest}.
 */
package org.gavel.desktop.model.replay;
