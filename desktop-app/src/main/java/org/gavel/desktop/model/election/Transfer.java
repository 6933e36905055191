package org.gavel.desktop.model.election;

import org.gavel.protocol.identity.Uid;

/**
 * A message of a story that goes straight to its receiver, which is a node or a client.
 *
 * @param to the receiver; NOBODY for a broadcast
 * @param isUnanswered true if it had to be sent again. The sender cannot tell whether it or its answer was lost.
 */
public record Transfer(Kind kind, Uid from, Uid to, String label, boolean isUnanswered) {
    /** The messages of the stories. */
    public enum Kind {
        HELLO("Hello", false),
        HELLO_REPLY("Manager", true),
        JOIN_REQUEST("Join", false),
        LOG("Log", false),
        STORED("Stored", true),
        VIEW("View", false),
        START_REQUEST("Start", false),
        ASSIGNMENT("Assign", false),
        START_REPLY("Address", true),
        COMMAND("Command", false),
        ENTRY("Entry", false),
        DELIVERY("Entry", false),
        ACKNOWLEDGEMENT("Ack", true),
        FOLLOWER_REQUEST("Follower?", false),
        LOOKUP("Auctioneer?", false),
        LOOKUP_REPLY("Here", true),
        ATTACH("Follow", false),
        STATE("State", false),
        RESULT("Result", false);

        private final String label;
        private final boolean isReply;

        Kind(String label, boolean isReply) {
            this.label = label;
            this.isReply = isReply;
        }

        public boolean isReply() {
            return isReply;
        }

        public Transfer between(Uid from, Uid to) {
            return new Transfer(this, from, to, label, false);
        }
    }

    public Transfer labelled(String text) {
        return new Transfer(kind, from, to, text, isUnanswered);
    }

    public Transfer unanswered() {
        return new Transfer(kind, from, to, label, true);
    }

    public boolean isBroadcast() {
        return to.isNobody();
    }
}
