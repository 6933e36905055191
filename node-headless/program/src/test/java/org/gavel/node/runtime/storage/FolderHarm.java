package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.gavel.protocol.host.disk.Checkpoint;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.StoreCheck;
import org.gavel.protocol.link.Links;

/** Harms one file in the data folder of a stopped node. */
public final class FolderHarm {
    /** The files of a data folder. */
    public enum Target {
        NODE_JSON,
        NODE_LOCK,
        CHECKPOINT,
        NODE_LOG,
        RING_LOG,
        /** The first auction's log, by file name. */
        AUCTION_LOG;

        /** Returns this file in a data folder, which must have it. */
        public Path in(Path data) throws IOException {
            Path logs = data.resolve(NodeDataDirectory.LOGS);
            return switch (this) {
                case NODE_JSON -> data.resolve(NodeFile.NAME);
                case NODE_LOCK -> data.resolve(NodeDataDirectory.LOCK);
                case CHECKPOINT -> Checkpoint.find(data).orElseThrow();
                case NODE_LOG -> logs.resolve(FileStore.FACTS_FILE);
                case RING_LOG -> logs.resolve("group-" + Long.toHexString(Links.RING_GROUP) + ".log");
                case AUCTION_LOG ->
                    FileStore.files(logs).stream()
                            .filter(file -> FileStore.groupOf(file) != FileStore.FACTS)
                            .filter(file -> FileStore.groupOf(file) != Links.RING_GROUP)
                            .findFirst()
                            .orElseThrow();
            };
        }

        private boolean isLog() {
            return this == NODE_LOG || this == RING_LOG || this == AUCTION_LOG;
        }
    }

    /** What happens to the file. */
    public enum Harm {
        MISSING,
        EMPTY,
        /** The file loses the second half of its content. A log's preallocated space does not count. */
        CUT,
        /** Some bytes in the middle of the content are inverted. An empty file gets content. */
        GARBLED,
        /** The file gets its content from the earlier copy. The checkpoint gets its name from there. */
        OUTDATED
    }

    private static final int GARBLED_BYTES = 8;

    private FolderHarm() {}

    /**
     * Harms a file in place.
     *
     * @param earlier a copy of the folder from an earlier time, which only {@link Harm#OUTDATED} reads
     */
    public static void apply(Target target, Harm harm, Path data, Path earlier) throws IOException {
        Path file = target.in(data);
        byte[] bytes = Files.readAllBytes(file);
        int middle = (int) (target.isLog() ? StoreCheck.ofFile(file).bytes() : bytes.length) / 2;
        switch (harm) {
            case MISSING -> Files.delete(file);
            case EMPTY -> Files.write(file, new byte[0]);
            case CUT -> Files.write(file, Arrays.copyOf(bytes, middle));
            case GARBLED -> Files.write(file, garbled(bytes, middle));
            case OUTDATED -> {
                if (target == Target.CHECKPOINT) {
                    Files.move(file, file.resolveSibling(target.in(earlier).getFileName()));
                } else {
                    Files.write(file, Files.readAllBytes(earlier.resolve(data.relativize(file))));
                }
            }
        }
    }

    private static byte[] garbled(byte[] bytes, int from) {
        byte[] garbled = Arrays.copyOf(bytes, Math.max(bytes.length, from + GARBLED_BYTES));
        for (int i = from; i < from + GARBLED_BYTES; i++) {
            garbled[i] = (byte) ~garbled[i];
        }
        return garbled;
    }
}
