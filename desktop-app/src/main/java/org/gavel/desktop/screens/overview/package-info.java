/**
 * The first screen of an event. {@code ReadyStep} and {@code EventTotals} work out what it says without using a
 * control, each card is a class, and {@code OverviewActions} does what their buttons and dropped files ask for.
 */
package org.gavel.desktop.screens.overview;
