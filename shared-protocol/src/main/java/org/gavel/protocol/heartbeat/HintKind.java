package org.gavel.protocol.heartbeat;

/** Why a peer is worth verifying at once. */
public enum HintKind {
    /** The operating system reported the peer's port as unreachable. */
    PORT_UNREACHABLE("its port is unreachable"),
    /** A link got no acknowledgement for 5 s, or a token hop none in time. */
    UNACKNOWLEDGED("it is not acknowledging messages");

    final String sentence;

    HintKind(String sentence) {
        this.sentence = sentence;
    }

    /** Returns the reason as the failure detector's trace events state it. */
    public String sentence() {
        return sentence;
    }
}
