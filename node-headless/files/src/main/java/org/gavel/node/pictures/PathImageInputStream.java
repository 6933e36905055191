package org.gavel.node.pictures;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import javax.imageio.stream.ImageInputStreamImpl;

/** Reads a file for ImageIO, whose own stream cannot open a name with accents under the C locale. */
final class PathImageInputStream extends ImageInputStreamImpl {
    private final FileChannel channel;

    PathImageInputStream(Path file) throws IOException {
        channel = FileChannel.open(file);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        bitOffset = 0;
        int count = channel.read(ByteBuffer.wrap(bytes, offset, length), streamPos);
        streamPos += Math.max(0, count);
        return count;
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            super.close();
        }
    }
}
