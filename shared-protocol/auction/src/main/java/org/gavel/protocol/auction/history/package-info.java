/**
 * Keeps every bid, refusal and correction of a lot. {@code LineRecorder} turns commands into lines, and
 * {@code BidHistory} stores them and answers queries.
 */
package org.gavel.protocol.auction.history;
