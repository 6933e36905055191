/**
 * Tells what the nodes report as stories: a node joins, an auction starts, a bid, a new follower, a bidder's arrival or
 * departure, and an auction's end. {@code StoryBook} collects the events, and one {@code Teller} for each kind turns
 * them into steps. A story draws no message that a node has not reported. Elections have their own package, because
 * they are shown while they are still running.
 */
package org.gavel.desktop.model.story;
