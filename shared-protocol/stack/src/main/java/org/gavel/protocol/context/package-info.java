/**
 * What all parts of one server share. This package imports no other package of the server.
 *
 * <p>{@code NodeContext} bundles the node's identity, settings, host and links. {@code NodeControl} is the node's
 * interface to the program that runs it. {@code PersistentState} stores what a restarted node needs beside its logs.
 * {@code Watchlist} tells the failure detector which peers to monitor, and {@code Strays} counts dropped messages.
 */
package org.gavel.protocol.context;
