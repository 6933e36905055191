package org.gavel.protocol.host.simulation;

/** A copy of a simulated disk, as a backup or the snapshot of a virtual machine would be. */
public final class DiskImage {
    private final SimulatedStore.Disk content = new SimulatedStore.Disk();

    DiskImage(SimulatedStore.Disk original) {
        content.overwriteWith(original);
    }

    void writeTo(SimulatedStore.Disk target) {
        target.overwriteWith(content);
    }
}
