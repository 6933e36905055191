package org.gavel.desktop.launch;

/**
 * Keeps JavaFX's own failures off the terminal while the JVM shuts down.
 *
 * <p>After Ctrl+C or a termination signal, a shutdown hook of JavaFX disposes of the renderer. The JavaFX thread runs
 * on until the other hooks have ended a demo's nodes, and fails as soon as anything in the window moves.
 */
final class QuietShutdown {
    private QuietShutdown() {}

    /** Makes this thread report uncaught exceptions as before, except during the shutdown. */
    static void install(Thread thread) {
        Thread.UncaughtExceptionHandler usual = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler((failed, failure) -> {
            if (!isShuttingDown()) {
                usual.uncaughtException(failed, failure);
            }
        });
    }

    /** Asks the JVM, because a hook of our own that sets a flag could run later than JavaFX's. */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }
}
