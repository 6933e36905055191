package org.gavel.protocol.wire;

/** Says whether stored data is known to have everything that its node has promised and acknowledged. */
public enum Trust implements Worded {
    TRUSTED,
    /** The data may be outdated, and the user has confirmed with {@code --moved} that it is the one to use. */
    CONFIRMED,
    /** The data may be outdated or incomplete. */
    DOUBTFUL
}
