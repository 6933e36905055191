/**
 * Turns the trace events of an election into a script of captioned steps, in the order in which they happened. The
 * package knows no control and no clock, so that live views, replays and lessons share it.
 */
package org.gavel.desktop.model.election;
