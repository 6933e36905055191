/**
 * Serves HTTP to strangers. This is the only package that knows Jetty.
 *
 * <p>A {@link org.gavel.node.web.http.HttpRoute} turns a {@link org.gavel.node.web.http.Call} into a future
 * {@link org.gavel.node.web.http.Reply}, or fails with a {@link org.gavel.node.web.http.Problem}. No thread waits for a
 * client or for the cluster. {@link org.gavel.node.web.http.Limits} bounds what clients can make the node hold or do.
 */
package org.gavel.node.web.http;
