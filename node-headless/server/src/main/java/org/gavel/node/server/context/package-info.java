/**
 * What all parts of one server share, beyond the stack's own context. {@code NodeSettings} and {@code NodeControl} link
 * the node to the program that runs it, and {@code StoredAuctions} has the auctions that a restarted node resumes.
 */
package org.gavel.node.server.context;
