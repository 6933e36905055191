package org.gavel.protocol.client.requests;

import java.util.List;

/**
 * The argument of a {@code backup} request, which goes to the leader of one group (rules.md).
 *
 * @param copy the request ID under which the group's state was frozen, for a {@link Action#PIECE}
 * @param offset the first byte of the piece
 */
public record BackupStep(Action action, long group, long copy, int offset) {
    /** What the client asks for. */
    public enum Action {
        /** The reply is the ring's {@link Outline}. */
        OUTLINE,
        /** The leader keeps a copy of the group's state, and describes it as {@link Frozen}. */
        FREEZE,
        /** The reply is the next bytes of that copy, in base64. */
        PIECE
    }

    /** The parts of the ring's state that must not change while the auctions are frozen. */
    public record Outline(int ledgerEntries, List<Long> unfinishedGroups) {}

    /**
     * Describes a frozen state.
     *
     * @param outline null unless the group is the ring
     */
    public record Frozen(long copy, int bytes, long index, long timeMs, Outline outline) {}
}
