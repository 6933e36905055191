package org.gavel.protocol.host.disk;

/** Observes each write to the disk. Its methods are called on the writer thread. */
public interface DiskMeter {
    /** A meter that records nothing. */
    DiskMeter NONE = new DiskMeter() {};

    /** Called when a write begins. */
    default void onWriteStarted() {}

    /** Called when the write has been fsynced. */
    default void onFsynced() {}
}
