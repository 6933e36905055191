package org.gavel.protocol.seal;

/**
 * The encrypted challenge and response that two peers exchange before they accept each other's datagrams. The challenge
 * is the handshake's own sequence number, which nobody could know in advance. A response therefore proves that its
 * sender is live, and gives its current clock reading. Text follows these fields: the {@link Operators} that the sender
 * enforces as a node, and the proof of its {@link IdentityKey}.
 *
 * @param challenges true if the sender challenges the receiver to prove that it is live
 * @param challenger the session whose challenge this answers, or null
 * @param challenge the sequence number of that challenge
 */
record Handshake(boolean challenges, PeerSession.Mark challenger, long challenge) {
    static final int BYTES = 25;
    private static final PeerSession.Mark NOBODY = new PeerSession.Mark(0, 0);

    byte[] bytes() {
        byte[] to = new byte[BYTES];
        PeerSession.Mark answered = challenger == null ? NOBODY : challenger;
        to[0] = (byte) (challenges ? 1 : 0);
        EncryptedFormat.putLong(to, 1, answered.high());
        EncryptedFormat.putLong(to, 9, answered.low());
        EncryptedFormat.putLong(to, 17, challenge);
        return to;
    }

    static Handshake read(byte[] from) {
        PeerSession.Mark answered = PeerSession.Mark.at(from, 1);
        return new Handshake(from[0] != 0, answered.equals(NOBODY) ? null : answered, EncryptedFormat.longAt(from, 17));
    }
}
