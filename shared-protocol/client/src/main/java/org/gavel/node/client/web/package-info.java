/** Helps programs to send guests to the bidding page: its links, and the web nodes that answer. */
package org.gavel.node.client.web;
