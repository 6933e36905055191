package org.gavel.protocol.messages;

import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Worded;

/** The codes of the notices in which an auctioneer tells its clients whether it has a quorum. */
public enum QuorumNotice implements Worded {
    PAUSED,
    RESUMED;

    /** Returns the notice with this code. */
    public Message.Notice message(String sentence) {
        return new Message.Notice(word(), sentence);
    }

    /** Returns true if the notice has this code. */
    public boolean isCodeOf(Message.Notice notice) {
        return word().equals(notice.code());
    }
}
