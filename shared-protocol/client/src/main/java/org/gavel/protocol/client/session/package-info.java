/**
 * Internal: one client's part in one auction. A session finds the auctioneer, follows the total order of events, and
 * sends its commands exactly once, also across failovers.
 */
package org.gavel.protocol.client.session;
