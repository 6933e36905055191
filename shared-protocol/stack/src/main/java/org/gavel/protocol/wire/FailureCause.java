package org.gavel.protocol.wire;

/** Why a peer is suspected (protocol.md section 5, rule 1). The constants' names are sent and recorded. */
public enum FailureCause {
    PORT_UNREACHABLE("its port is unreachable"),
    SHUTDOWN("it announced its shutdown"),
    ADDRESS_REUSED("another node has its address"),
    RESTARTED("it was restarted"),
    FORGOTTEN("an operator forgot it"),
    HEARTBEATS_MISSED("it has missed three heartbeats"),
    UNACKNOWLEDGED("it is not acknowledging messages"),
    TOKEN_UNACKNOWLEDGED("it did not acknowledge an election token"),
    CLIENT_WAITING("a client is waiting for its answer"),
    ELECTION_REQUESTED("another member has lost contact with it"),
    DEAF("it does not seem to receive anything"),
    NEIGHBOUR_SILENT("another node of its machine stopped responding");

    private final String sentence;

    FailureCause(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
