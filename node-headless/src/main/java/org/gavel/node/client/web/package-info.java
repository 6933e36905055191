/** Helps programs to send guests to the bidding page: its links, the web nodes that answer, and QR codes. */
package org.gavel.node.client.web;
