/**
 * Warms up the JVM with a simulated failover. Java must load, link and interpret code on first use, and nobody can bid
 * during a failover. A node that may become an auctioneer therefore runs that code once in advance.
 *
 * <p>A node with the optimising compiler warms up soon after it listens, usually while it searches for its ring,
 * because a later warm-up would make Java discard optimised code. The nodes of the app, a demo or an event have only
 * the quick compiler, and share their processor with a window or many others, so they warm up once they hold a replica
 * and are idle.
 *
 * <p>Afterwards the node forgets how late its timers were during its start, and so has its shortest waits.
 *
 * <p>The nodes and clients run on the simulated network and use no socket, file or real clock. The warm-up runs on the
 * caller's thread and takes about a second of CPU time. {@code WarmUpTest} tests it.
 */
package org.gavel.node.runtime.warmup;
