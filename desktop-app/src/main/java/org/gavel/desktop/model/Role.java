package org.gavel.desktop.model;

import org.gavel.protocol.client.status.Duty;

/** A node's duty, as its status names it. */
public enum Role {
    IDLE("idle"), INM("manager"), ACTIVE("auctioneer"), FOLLOWER("follower"),
    /** It said last that it is an auction's active, and another has said so since, for a later epoch. */
    FORMER("former auctioneer");

    private final String word;

    Role(String word) {
        this.word = word;
    }

    /** As people read it. */
    public String word() {
        return word;
    }

    public boolean leads() {
        return this == INM || this == ACTIVE;
    }

    public static Role of(Duty duty) {
        return switch (duty) {
            case INM -> INM;
            case ACTIVE -> ACTIVE;
            case FOLLOWER -> FOLLOWER;
            case IDLE -> IDLE;
        };
    }
}
