package org.gavel.node.runtime.launcher;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Reads a file almost sequentially through a small buffer. Loading the whole file would cost a node more memory than
 * the parts that it keeps, and many nodes may run on one machine.
 */
final class FileWindow implements AutoCloseable {
    private static final int WINDOW_BYTES = 1 << 16;

    private final FileChannel file;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;

    FileWindow(Path path) throws IOException {
        file = FileChannel.open(path);
    }

    long size() throws IOException {
        return file.size();
    }

    /** Returns a little-endian view of the requested bytes, which is valid until the next call. */
    ByteBuffer at(long position, int length) throws IOException {
        if (position < 0 || length < 0) {
            throw new EOFException("the file is too short");
        }
        if (position < windowAt || position + length > windowAt + window.limit()) {
            if (window.capacity() < length || window.capacity() == 0) {
                window = ByteBuffer.allocate(Math.max(length, WINDOW_BYTES));
            }
            fill(position, length);
        }
        return window.slice((int) (position - windowAt), length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void fill(long position, int length) throws IOException {
        window.clear();
        windowAt = position;
        while (window.hasRemaining()) {
            if (file.read(window, position + window.position()) < 0) {
                break;
            }
        }
        window.flip();
        if (window.limit() < length) {
            throw new EOFException("the file is too short");
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
