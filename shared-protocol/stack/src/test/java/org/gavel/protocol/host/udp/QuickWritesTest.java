package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.disk.Checkpoint;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Checks the writes that a host's own thread makes, above all those that hang or fail. */
@Timeout(120)
class QuickWritesTest implements DatagramReceiver {
    private static final long GROUP = 7;

    /** Happens in an fsync. */
    private interface Mishap {
        void happen() throws IOException;
    }

    @TempDir
    private Path folder;

    private Path directory;

    private final AtomicReference<Mishap> nextMishap = new AtomicReference<>();
    private final AtomicReference<Mishap> nextMishapOfFacts = new AtomicReference<>();
    private final Semaphore diskContinues = new Semaphore(0);
    private final BlockingQueue<Address> heard = new LinkedBlockingQueue<>();
    private final BlockingQueue<IOException> failures = new LinkedBlockingQueue<>();
    private final List<Long> acknowledged = new CopyOnWriteArrayList<>();
    private UdpHost host;
    private FileStore store;
    private long lastIndex;

    @BeforeEach
    void start() throws IOException {
        directory = folder.resolve("logs");
        Checkpoint checkpoint = Checkpoint.open(folder, List.of(), this::force);
        UdpHostSettings settings = UdpHostSettings.of(BindAddress.resolve("loopback"), 1_024)
                .withListenDiscovery(false)
                .withDaemon(true);
        DurableState.Source source = hostThread -> {
            store = FileStore.open(directory, checkpoint, this::force, hostThread, damage -> {}, failures::add);
            return store;
        };
        host = UdpHost.open(settings, new DurableState(source, 1)).start(this);
        host.execute(() -> store.storeSnapshot(GROUP, 0, new byte[] {1}, () -> {}));
    }

    @AfterEach
    void stop() throws IOException {
        diskContinues.release();
        host.close();
        store.close();
    }

    /** This disk takes no time, and has its mishaps only on the host's thread and in a checkpoint. */
    private void force(Path path, FileChannel channel, boolean withLength) throws IOException {
        Mishap mishap = Thread.currentThread().getName().startsWith("gavel-host")
                ? nextMishap.getAndSet(null)
                : path.endsWith(FileStore.FACTS_FILE) ? nextMishapOfFacts.getAndSet(null) : null;
        if (mishap != null) {
            mishap.happen();
        }
    }

    @Override
    public void onDatagram(Address from, byte[] bytes, int length) {
        heard.add(from);
    }

    @Override
    public void onCrashHint(Address peer) {
        throw new IllegalStateException("nobody is watched");
    }

    private <T> T ask(Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, host).join();
    }

    private CompletableFuture<Void> write() {
        long index = ++lastIndex;
        CompletableFuture<Void> stored = new CompletableFuture<>();
        byte[] entry = ByteBuffer.allocate(Long.BYTES).putLong(index).array();
        host.execute(() -> store.storeEntries(GROUP, index, List.of(entry), () -> {
            acknowledged.add(index);
            stored.complete(null);
        }));
        return stored;
    }

    /** Writes one entry after another until the host's thread meets the mishap, and returns that write. */
    private CompletableFuture<Void> writeUntil(Mishap mishap) throws Exception {
        return writeUntil(nextMishap, mishap);
    }

    private CompletableFuture<Void> writeUntil(AtomicReference<Mishap> next, Mishap mishap) throws Exception {
        CompletableFuture<Void> began = new CompletableFuture<>();
        next.set(() -> {
            began.complete(null);
            mishap.happen();
        });
        CompletableFuture<Void> stored;
        do {
            stored = write();
            CompletableFuture.anyOf(stored, began).get();
        } while (!began.isDone());
        return stored;
    }

    private List<Long> entriesAfterRestart() throws IOException {
        stop();
        try (FileStore again =
                FileStore.open(directory, null, Fsync.SYSTEM, Runnable::run, damage -> {}, failures::add)) {
            return again.recover(GROUP).orElseThrow().entries().stream()
                    .map(entry -> ByteBuffer.wrap(entry).getLong())
                    .toList();
        }
    }

    private static List<Long> upTo(long index) {
        return LongStream.rangeClosed(1, index).boxed().toList();
    }

    @Test
    void shouldLoseNothingThatIsWrittenWhileACheckpointHangs() throws Exception {
        writeUntil(nextMishapOfFacts, diskContinues::acquireUninterruptibly);
        CompletableFuture<Void> fact = new CompletableFuture<>();
        write();
        host.execute(() -> store.storeFact("colour", "red", () -> fact.complete(null)));
        CompletableFuture<Void> last = write();

        assertThat(ask(store::writeInProgress)).isNotZero();
        assertThat(fact).isNotDone();
        diskContinues.release();

        CompletableFuture.allOf(fact, last).get();
        assertThat(entriesAfterRestart()).isEqualTo(upTo(lastIndex));
    }

    @Test
    void shouldReportAFailedCheckpoint() throws Exception {
        writeUntil(nextMishapOfFacts, () -> {
            throw new IOException("the disk is full");
        });

        assertThat(failures.take()).hasMessage("the disk is full");
    }

    @Test
    void shouldKeepServingWhileAWriteHangsAndAcknowledgeOnlyAfterIt() throws Exception {
        for (int hang = 0; hang < 3; hang++) {
            writeUntil(diskContinues::acquireUninterruptibly);
            long hanging = lastIndex;
            CompletableFuture<Void> later = write();

            host.execute(() -> host.schedule(1, () -> host.send(host.address(), new byte[] {1, 2, 3}, 3)));
            assertThat(heard.take()).isEqualTo(ask(host::address));
            assertThat(ask(store::writeInProgress)).isNotZero();
            assertThat(acknowledged).isEqualTo(upTo(hanging - 1));

            diskContinues.release();
            later.get();
        }

        assertThat(acknowledged).isEqualTo(upTo(lastIndex));
        assertThat(entriesAfterRestart()).isEqualTo(upTo(lastIndex));
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "WINEHOMEDIR",
            matches = ".+",
            disabledReason = "Wine 8 corrupts its heap if a selector is closed while another thread's poll is pending")
    void shouldCloseWhileAWriteHangs() throws Exception {
        CompletableFuture<Void> hanging = writeUntil(diskContinues::acquireUninterruptibly);

        host.close();

        assertThat(hanging).isNotDone();
        assertThat(entriesAfterRestart()).isEqualTo(upTo(lastIndex));
    }

    @Test
    void shouldReportAFailedWriteAndWriteNothingAfterIt() throws Exception {
        IOException failure = new IOException("the disk is full");
        writeUntil(() -> {
            throw failure;
        });
        long failed = lastIndex;
        write();

        assertThat(failures.take()).isSameAs(failure);
        ask(write()::isDone);

        assertThat(entriesAfterRestart()).isIn(upTo(failed - 1), upTo(failed));
        assertThat(acknowledged).isEqualTo(upTo(failed - 1));
    }

    @Test
    void shouldKeepTheOrderOfWritesThatBothThreadsMake() throws Exception {
        writeUntil(() -> {}).get();
        List<CompletableFuture<Void>> inFlight = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            inFlight.add(write());
            if (i % 7 == 0) {
                host.execute(() -> store.storePromise(GROUP, 1, 1, () -> {}));
            }
            inFlight.get(Math.max(0, i - 2)).get();
        }
        write().get();

        assertThat(acknowledged).isEqualTo(upTo(lastIndex));
        assertThat(entriesAfterRestart()).isEqualTo(upTo(lastIndex));
    }
}
