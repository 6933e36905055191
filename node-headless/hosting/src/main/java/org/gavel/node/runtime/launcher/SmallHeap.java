package org.gavel.node.runtime.launcher;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import javax.management.NotificationEmitter;

/**
 * Keeps the heap small in a process that was started without {@link JvmFlags#NODE}. Java's default collector, G1, takes
 * a 64th of the machine's memory and fills it with garbage. It gives memory back only after a marking cycle, so this
 * class asks for one whenever the heap is much larger than its content. Marking runs beside the program, whereas the
 * pause of a full collection could cause a failover.
 */
public final class SmallHeap {
    /** A heap of this size is left alone. */
    private static final long SMALL_BYTES = 96L << 20;
    /** G1 cannot do with fewer regions, and on a machine with much memory they are larger than a small heap. */
    private static final int REGIONS_MIN = 10;
    /** A larger heap may be this many times its content, which is twice what a cycle leaves, so cycles stay rare. */
    private static final int SIZE_PER_USED_MAX = 4;
    /** A marking cycle leaves at most this share of the heap free. */
    private static final int FREE_PERCENT_MAX = 50;

    private static final int FREE_PERCENT_MIN = 20;
    /** While the heap is too large, G1 starts a cycle after so long without a collection. */
    private static final int HURRIED_MS = 100;

    private final HotSpotDiagnosticMXBean options;
    private final long regionBytes;

    private SmallHeap(HotSpotDiagnosticMXBean options) {
        this.options = options;
        regionBytes = Long.parseLong(options.getVMOption("G1HeapRegionSize").getValue());
    }

    /**
     * Takes charge of the heap, unless the user has tuned Java. Call it before the node starts, since it pauses once.
     */
    public static void keep() {
        if (JvmFlags.isTuned(JvmFlags.given())) {
            return;
        }
        // Only HotSpot has collectors of this name, and only it is sure to have the options.
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector.getName().equals("G1 Young Generation") && collector instanceof NotificationEmitter news) {
                new SmallHeap(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)).start(news);
            }
        }
    }

    private void start(NotificationEmitter collections) {
        options.setVMOption("MinHeapFreeRatio", Integer.toString(FREE_PERCENT_MIN));
        options.setVMOption("MaxHeapFreeRatio", Integer.toString(FREE_PERCENT_MAX));
        System.gc();
        collections.addNotificationListener((collection, nothing) -> onCollection(), null, null);
    }

    private void onCollection() {
        long sizeBytes = Runtime.getRuntime().totalMemory();
        long usedBytes = sizeBytes - Runtime.getRuntime().freeMemory();
        int intervalMs = isTooLarge(sizeBytes, usedBytes, regionBytes) ? HURRIED_MS : 0;
        options.setVMOption("G1PeriodicGCInterval", Integer.toString(intervalMs));
    }

    static boolean isTooLarge(long sizeBytes, long usedBytes, long regionBytes) {
        long smallBytes = Math.max(SMALL_BYTES, REGIONS_MIN * regionBytes);
        return sizeBytes > Math.max(smallBytes, SIZE_PER_USED_MAX * usedBytes);
    }
}
