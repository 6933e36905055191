package org.gavel.node.event;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.runtime.identity.NodeIdentity;
import org.gavel.node.runtime.storage.DataFolderException;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.node.web.pictures.PictureStore;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;

/** Writes a backup into the data folder of an event's first node, which also serves the pictures. */
final class RestoredNode {
    /** Supplies an event's pictures one at a time, because together they may not fit in memory. */
    interface Pictures {
        /** Returns the next picture, or nothing after the last. */
        Optional<StoredPicture> readPicture() throws IOException;
    }

    private RestoredNode() {}

    static void write(Path dataFolder, Pictures backup, RestorableEvent event, EventNetwork network)
            throws IOException, InterruptedException {
        PictureStore pictures = PictureStore.inDataFolder(dataFolder);
        for (Optional<StoredPicture> next = backup.readPicture(); next.isPresent(); next = backup.readPicture()) {
            pictures.put(next.get());
        }
        // The node itself records its machine when it starts.
        NodeDataDirectory.Start start = new NodeDataDirectory.Start(
                null, NodeIdentity.randomUid(), System.currentTimeMillis(), "", false, true);
        try (NodeDataDirectory directory = NodeDataDirectory.open(dataFolder, start)) {
            writeLogs(directory, event, probableAddress(network));
        } catch (DataFolderException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getMessage(), e);
        }
    }

    /** This thread stands in for the node's own, on which the store reports its writes. */
    private static void writeLogs(NodeDataDirectory directory, RestorableEvent event, Address address)
            throws IOException, InterruptedException {
        BlockingQueue<Runnable> reports = new LinkedBlockingQueue<>();
        CompletableFuture<Optional<IOException>> outcome = new CompletableFuture<>();
        Store store = directory
                .lasting(damage -> {}, failure -> reports.add(() -> outcome.complete(Optional.of(failure))))
                .source()
                .open(reports::add);
        NodeRef node = new NodeRef(
                directory.uid(),
                PersistentState.incarnation(store, directory.incarnation()),
                address,
                NodeNames.of(directory.uid()),
                ProcessIdentity.UNKNOWN.at(directory.home()));
        event.write(store, node, new SecureRandom()::nextLong, () -> outcome.complete(Optional.empty()));
        while (!outcome.isDone()) {
            reports.take().run();
        }
        if (outcome.join().isPresent()) {
            throw outcome.join().get();
        }
    }

    /** A node that gets another address tells the others, as it does after any restart. */
    private static Address probableAddress(EventNetwork network) {
        return Address.parse(
                BindAddress.resolve(network.availableBind()).local().getHostAddress() + ":"
                        + UdpHostSettings.LISTEN_PORT);
    }
}
