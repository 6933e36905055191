package org.gavel.protocol.election;

import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;

/** Hears the steps of one member's election, for the record and the trace. An observer makes no decisions. */
interface ElectionObserver {
    /** What became of a token. */
    enum Fate {
        FORWARDED,
        REPLACED,
        DISCARDED,
        RETURNED,
        /** A member has been nominated already. */
        TOO_LATE,
        CANDIDATE_DEAD
    }

    /** An attempt begins, on this member's own initiative or with another's message. */
    void onAttempt(long epoch, String reason, boolean isOwn);

    /** A token has arrived. {@code highest} is the nominee, or else the highest ID sent so far, or null. */
    void onToken(NodeRef sender, Message.Token token, Fate fate, Uid highest);

    /** This member is nominated by that hop, or by none if it is alone. */
    void onNominated(Uid sender, long number);

    /** Another member's nomination has arrived. It ends an attempt unless its leader already serves. */
    void onAnnounced(NodeRef sender, Message.Elected elected, boolean endsAttempt);

    /** An announcement goes no further, because it has finished its lap or repeats an earlier one. */
    default void onAnnouncementEnded(NodeRef sender, Message.Elected elected) {}

    /** A token or an announcement is about to leave. A repair replaces one that a lost successor may have had. */
    void onSending(NodeRef successor, Message message, boolean isRepair);

    /** A member is dead or skipped. The sentence is null unless it was this member's successor. */
    void onLost(Uid member, String sentence);

    /** The election involves members of another view. */
    default void onOtherView() {}

    /** A leader of a lower epoch has begun to serve, so the current attempt is the first to replace it. */
    default void onLeaderMeanwhile() {}

    default void onEnded() {}
}
