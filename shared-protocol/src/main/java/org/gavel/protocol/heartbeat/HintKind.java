package org.gavel.protocol.heartbeat;

/** Why a peer is worth verifying at once. Only a closed port indicates a crash; the others say what is overdue. */
public enum HintKind {
    /** The operating system reported the peer's port as unreachable. */
    PORT_UNREACHABLE("its port is unreachable"),
    /** A message on a link, such as an append, has not been acknowledged for a few round trips. */
    UNACKNOWLEDGED("it is not acknowledging messages"),
    /** An election skipped the peer. */
    TOKEN_UNACKNOWLEDGED("it did not acknowledge an election token"),
    /** Another node of the peer's machine was declared dead for its silence. */
    NEIGHBOUR_SILENT("another node of its machine stopped responding"),
    /** Another voter of an event has asked for an election. */
    ELECTION_REQUESTED("another member has lost contact with it"),
    /** A client is looking for the peer, which it also does when an answer is overdue. */
    CLIENT_WAITING("a client is waiting for its answer");

    final String sentence;

    HintKind(String sentence) {
        this.sentence = sentence;
    }

    /** Returns the reason as the failure detector's trace events state it. */
    public String sentence() {
        return sentence;
    }
}
