/**
 * Serves the bidding page and its API to phones, for {@code node --web}.
 *
 * <p>A web node is an ordinary client of the cluster and stores nothing that matters, so any web node can serve any
 * guest. {@code WebNode} connects the parts: {@code view} follows the cluster, {@code api} holds the routes and event
 * streams, {@code pictures} stores pictures, and {@code http} speaks HTTP. A node without {@code --web} loads none of
 * these classes.
 */
package org.gavel.node.web;
