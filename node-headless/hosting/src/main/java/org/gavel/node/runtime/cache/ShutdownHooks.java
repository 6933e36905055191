package org.gavel.node.runtime.cache;

/** Adds shutdown hooks at a moment when a signal may already have arrived. */
public final class ShutdownHooks {
    private ShutdownHooks() {}

    /** Adds a hook, or returns false if the JVM is already shutting down. */
    public static boolean add(Thread hook) {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }
}
