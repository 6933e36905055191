package org.gavel.node.server.replication;

/** Gives a group small limits, so that tests soon reach snapshots, their pieces and the retirement of sessions. */
final class SmallSettings {
    private SmallSettings() {}

    static GroupSettings of(int snapshotEvery, int sessions, long deferMs) {
        return new GroupSettings(
                1_000,
                20,
                deferMs,
                2_000,
                500,
                16,
                600,
                700,
                300,
                64 << 20,
                snapshotEvery,
                1_000,
                256,
                64,
                64 << 10,
                sessions,
                1_024);
    }
}
