package org.gavel.node.verification.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.FileStore;

/**
 * Tests the durability of the file store (protocol.md, section 7). A series of processes write to one log, and each is
 * killed before an fsync, sees an fsync fail, or loses power.
 *
 * <p>A process may have acknowledged any entry that was reported as stored or that it found at start-up. The next
 * process must therefore find that entry or report the damage.
 */
final class StoreCampaign {
    private static final long GROUP = 7;
    private static final int PROCESSES = 6;

    private final SplittableRandom random;
    private final PowerCutDisk disk;
    private final List<byte[]> acknowledged = new ArrayList<>();
    private boolean damaged;

    private StoreCampaign(long seed, PowerCutDisk disk) {
        random = new SplittableRandom(seed);
        this.disk = disk;
    }

    /** @return null if all invariants held; otherwise the violated invariant, 0 for the time, and a message */
    static String[] run(long seed) {
        try (PowerCutDisk disk = new PowerCutDisk()) {
            new StoreCampaign(seed, disk).play();
            return null;
        } catch (LinkStorm.Broken broken) {
            return new String[] {broken.invariant(), "0", broken.getMessage()};
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void play() throws IOException {
        for (int process = 0; process < PROCESSES; process++) {
            runOneProcess();
            if (random.nextBoolean()) {
                disk.losePower(random);
            }
            damaged = acknowledged.size() > 1 && random.nextInt(6) == 0;
            if (damaged) {
                disk.damage(acknowledged.get(
                        random.nextInt(acknowledged.size() - 1))); // Damage in the last write looks like a torn write.
            }
        }
    }

    private void runOneProcess() throws IOException {
        List<String> damageReports = new ArrayList<>();
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        try (FileStore store =
                FileStore.open(disk.directory(), null, disk, Runnable::run, damageReports::add, failure::complete)) {
            checkRecovery(store.recover(GROUP).map(Store.Recovered::entries).orElse(List.of()), damageReports);
            disk.failAfter(random.nextInt(6), random.nextBoolean());
            for (int writes = random.nextInt(4); writes > 0 && !failure.isDone(); writes--) {
                byte[] entry = new byte[16 + random.nextInt(1_500)];
                random.nextBytes(entry);
                CompletableFuture<byte[]> stored = new CompletableFuture<>();
                store.storeEntries(GROUP, acknowledged.size() + 1L, List.of(entry), () -> stored.complete(entry));
                if (CompletableFuture.anyOf(stored, failure).join() == entry) {
                    acknowledged.add(entry);
                }
            }
            disk.failAfter(-1, false);
        }
    }

    private void checkRecovery(List<byte[]> found, List<String> damageReports) {
        if (damaged == damageReports.isEmpty()) {
            throw new LinkStorm.Broken(
                    "damage-is-named",
                    damaged ? "a flipped bit goes unnoticed" : "no bit was flipped, but" + damageReports.get(0));
        }
        for (int i = 0; i < acknowledged.size() && !damaged; i++) {
            if (i >= found.size() || !Arrays.equals(acknowledged.get(i), found.get(i))) {
                throw new LinkStorm.Broken(InvariantNames.STORED, "entry " + (i + 1) + " was acknowledged but is gone");
            }
        }
        acknowledged.clear();
        acknowledged.addAll(found);
    }
}
