/**
 * What the app knows about hosted events, without any control. {@code EventAccess} reaches this computer's events,
 * {@code EventWatcher} follows the open one, and {@code SaleSummary} says how far each of its sales has come.
 */
package org.gavel.desktop.model.event;
