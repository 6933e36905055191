package org.gavel.protocol.host.simulation;

/** A point between two steps of a simulated run. Several steps can share one time. */
public record RunPosition(long steps, long nowNs) {}
