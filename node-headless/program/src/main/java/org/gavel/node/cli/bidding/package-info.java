/** Contains the commands that list, start, join, bid on and leave auctions. */
package org.gavel.node.cli.bidding;
