package org.gavel.protocol.messages;

import java.util.List;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.WireType;

/** The type of an {@link AuctionMessage}. */
public enum AuctionMessageType implements WireType {
    LOOKUP(4, AuctionMessage.Lookup.class),
    LOOKUP_REPLY(5, AuctionMessage.LookupReply.class),
    ASSIGN(31, AuctionMessage.Assign.class),
    ASSIGN_REPLY(32, AuctionMessage.AssignReply.class),
    ACTIVE_REPORT(33, AuctionMessage.ActiveReport.class),
    NEED_MEMBER(34, AuctionMessage.NeedMember.class),
    REPLACEMENT(35, AuctionMessage.Replacement.class),
    RECOVER(73, AuctionMessage.Recover.class),
    FINISHED(37, AuctionMessage.Finished.class),
    COPY_REPORT(57, AuctionMessage.CopyReport.class),
    REQUEST(41, AuctionMessage.Request.class),
    REPLY(42, AuctionMessage.Reply.class),
    CROWD_REPLY(77, AuctionMessage.CrowdReply.class),
    ATTACH(43, AuctionMessage.Attach.class),
    ATTACHED(44, AuctionMessage.Attached.class),
    DETACHED(45, AuctionMessage.Detached.class);

    /** Makes these types known to the stack's codec. */
    public static final class Service implements WireType.Provider {
        @Override
        public List<WireType> types() {
            return List.of(values());
        }
    }

    private final int code;
    private final Class<? extends Message> record;

    AuctionMessageType(int code, Class<? extends Message> record) {
        this.code = code;
        this.record = record;
    }

    @Override
    public int code() {
        return code;
    }

    @Override
    public Class<? extends Message> record() {
        return record;
    }
}
