package org.gavel.node.verification.simulation;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplayedLog;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** Reads the logs on a simulated disk, for checks. */
public final class StoredLogs {
    private StoredLogs() {}

    /** Returns the logs that are in use, followed by those that were set aside. */
    public static List<Store.KeptLog> of(SimulatedHost host) {
        Store disk = host.diskContents();
        return Stream.concat(
                        host.storedGroups().stream()
                                .map(group -> new Store.KeptLog(
                                        group, disk.recover(group).orElseThrow())),
                        disk.readSetAside().stream())
                .toList();
    }

    /** Passes each entry and its outcome on. Returns the snapshot with which the log begins, or null if it has none. */
    public static SnapshotImage replay(Store.KeptLog kept, BiConsumer<LogEntry, byte[]> entries) {
        try {
            ReplayedLog.replay(
                    kept.log(),
                    kept.group() == Links.RING_GROUP ? new RingState() : new AuctionMachine(),
                    (entry, outcome) -> entries.accept(entry, outcome.json()));
            return kept.log().snapshot() == null
                    ? null
                    : SnapshotImage.decode(kept.log().snapshot());
        } catch (MalformedException e) {
            throw new IllegalStateException("a stored log cannot be read: " + e.getMessage(), e);
        }
    }
}
