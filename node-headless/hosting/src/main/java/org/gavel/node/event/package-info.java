/**
 * Hosted events, for the terminal and the desktop app alike. An event is a secured cluster whose name, passphrase and
 * data this computer remembers in an {@link org.gavel.node.event.EventFolder}.
 *
 * <p>{@link org.gavel.node.event.Events} creates, joins, resumes and stops events. Each running event has one
 * {@link org.gavel.node.event.EventService} in the background, which supervises this computer's nodes. Programs talk to
 * it only through files in the event's folder. The decisions that computers make about each other are in
 * {@link org.gavel.node.client.event}, and {@link org.gavel.node.event.EventSentences} puts them into words.
 */
package org.gavel.node.event;
