package org.gavel.protocol.host.simulation;

import org.gavel.protocol.wire.SurveyCodec;

/** One copy of a datagram between its sender and one receiver. */
public final class Transit {
    private final long id;
    private final SimulatedHost from;
    private final SimulatedHost to;
    private final byte[] bytes;

    Transit(long id, SimulatedHost from, SimulatedHost to, byte[] bytes) {
        this.id = id;
        this.from = from;
        this.to = to;
        this.bytes = bytes;
    }

    /** Returns its number, which is the same in every replay of the run. */
    public long id() {
        return id;
    }

    public SimulatedHost from() {
        return from;
    }

    public SimulatedHost to() {
        return to;
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /** Returns whether this asks which clusters are in reach, or answers that. It then has no link's header. */
    public boolean isSurvey() {
        return SurveyCodec.isSurvey(bytes, bytes.length);
    }
}
