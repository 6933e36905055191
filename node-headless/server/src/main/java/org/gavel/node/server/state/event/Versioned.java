package org.gavel.node.server.state.event;

/**
 * An entry of the web directory.
 *
 * @param version the directory's version right after the entry last changed; no two entries have the same
 */
record Versioned<T>(T value, long version) {}
