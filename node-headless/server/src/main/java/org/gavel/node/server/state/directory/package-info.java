/** The auctions of the ring's state. Auction IDs and group numbers are never used again. */
package org.gavel.node.server.state.directory;
