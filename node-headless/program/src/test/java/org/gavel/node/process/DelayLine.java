package org.gavel.node.process;

import com.sun.jna.Library;
import com.sun.jna.Native;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A cable that delays every frame, for kernels without {@code netem}. The arguments are the names of its two ends,
 * which it creates as TAP devices, and the delay in ms.
 */
final class DelayLine {
    private static final int O_RDWR = 2;
    private static final long TUNSETIFF = 0x400454caL;
    private static final short TAP_WITHOUT_HEADER = 0x1002;
    private static final int REQUEST_BYTES = 40;
    private static final int NAME_BYTES = 16;
    private static final int FRAME_BYTES = 2_048;

    /** The functions of the C library. */
    interface C extends Library {
        int open(String path, int flags);

        int ioctl(int descriptor, long request, byte[] argument);

        long read(int descriptor, byte[] buffer, long bytes);

        long write(int descriptor, byte[] buffer, long bytes);
    }

    private final C system = Native.load("c", C.class);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private DelayLine() {}

    public static void main(String[] arguments) throws IOException {
        DelayLine line = new DelayLine();
        int one = line.openTap(arguments[0]);
        int other = line.openTap(arguments[1]);
        long delayMs = Long.parseLong(arguments[2]);
        new Thread(() -> line.carry(one, other, delayMs)).start();
        System.out.println("ready");
        line.carry(other, one, delayMs);
    }

    private int openTap(String name) throws IOException {
        int descriptor = system.open("/dev/net/tun", O_RDWR);
        ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder());
        request.put(name.getBytes(StandardCharsets.US_ASCII)).putShort(NAME_BYTES, TAP_WITHOUT_HEADER);
        if (descriptor < 0 || system.ioctl(descriptor, TUNSETIFF, request.array()) < 0) {
            throw new IOException("the TAP device " + name + " cannot be created; error " + Native.getLastError());
        }
        return descriptor;
    }

    /** A frame for an end that is down is lost, as on a real cable. */
    private void carry(int from, int to, long delayMs) {
        byte[] buffer = new byte[FRAME_BYTES];
        for (long bytes = system.read(from, buffer, FRAME_BYTES);
                bytes > 0;
                bytes = system.read(from, buffer, FRAME_BYTES)) {
            byte[] frame = Arrays.copyOf(buffer, (int) bytes);
            timer.schedule(() -> system.write(to, frame, frame.length), delayMs, TimeUnit.MILLISECONDS);
        }
    }
}
