/**
 * What all parts of one node share.
 *
 * <p>{@code NodeContext} bundles the node's identity, settings, host and links. {@code RingControl} is the node's
 * interface to the program that runs it. {@code PersistentState} stores what a restarted node needs beside its logs.
 */
package org.gavel.protocol.context;
