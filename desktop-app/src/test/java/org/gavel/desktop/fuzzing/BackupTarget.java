package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;

/** Restores the decrypted states of a backup. The first byte chooses the state that the rest replaces. */
final class BackupTarget implements FuzzTarget {
    private static final NodeRef NODE =
            new NodeRef(new Uid(1), 1, Address.parse("127.0.0.1:4711"), "amber", ProcessIdentity.UNKNOWN);

    private EventSnapshot saved;

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        try {
            saved = new StoredEvent(StoreContents.read(LogTarget.unpack(folder)))
                    .salvage()
                    .snapshot();
        } catch (MalformedException e) {
            throw new IOException(e);
        }
        List<byte[]> seeds = new ArrayList<>();
        Stream.concat(saved.auctions().stream().map(EventSnapshot.Auction::state), Stream.of(saved.ring()))
                .forEach(state -> seeds.add(ByteBuffer.allocate(1 + state.length)
                        .put((byte) seeds.size())
                        .put(state)
                        .array()));
        return seeds;
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        if (input.length == 0) {
            return false;
        }
        List<EventSnapshot.Auction> auctions = new ArrayList<>(saved.auctions());
        int chosen = Math.floorMod(input[0], auctions.size() + 1);
        byte[] state = Arrays.copyOfRange(input, 1, input.length);
        if (chosen < auctions.size()) {
            EventSnapshot.Auction old = auctions.get(chosen);
            auctions.set(chosen, new EventSnapshot.Auction(old.group(), old.index(), old.timeMs(), state));
        }
        try {
            RestorableEvent event =
                    new RestorableEvent(new EventSnapshot(chosen < auctions.size() ? saved.ring() : state, auctions));
            event.title();
            event.directory();
            event.write(
                    new MemoryStore(new MemoryStore.Disk(), Runnable::run), NODE, new Random(1)::nextLong, () -> {});
            return true;
        } catch (MalformedException e) {
            return false;
        }
    }
}
