/**
 * The Timeline screen: a space-time diagram with messages as arrows, and the event log.
 *
 * <p>{@code TimelineModel} collects events. {@code EventOrder} sorts them, {@code LifelineEnds} adds the crashes,
 * {@code BidEpisodes} and {@code ElectionEpisodes} group them, and {@code DiagramLayout} places them on a
 * {@code TimeAxis}. These classes know no control. {@code SpaceTimePane} shows the result through a {@code Viewport}.
 *
 * <p>Sources: Lamport, "Time, clocks, and the ordering of events" (1978), for happened-before; Fidge (1988) and Mattern
 * (1989) for the vector clocks of the ShiViz export.
 */
package org.gavel.desktop.screens.timeline;
