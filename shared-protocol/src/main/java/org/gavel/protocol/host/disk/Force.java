package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Brings what was written to a file, or the names in a directory, onto the disk. Whoever stands in for it knows what a power cut would leave. */
public interface Force {
    Force SYSTEM = (path, channel, withLength) -> channel.force(withLength);

    void force(Path path, FileChannel channel, boolean withLength) throws IOException;
}
