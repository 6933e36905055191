package org.gavel.node.runtime.launcher;

import java.lang.reflect.InvocationTargetException;

/** Runs a command of {@code gavel-node} in this process. The app's jar has that program, but cannot import it. */
public final class NodeProgram {
    private NodeProgram() {}

    /** Runs the command, and ends the process with its exit code. */
    public static void run(String... args) {
        try {
            Class.forName(JvmLauncher.MAIN_CLASS)
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) args);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this jar has no " + JvmLauncher.MAIN_CLASS, e);
        }
    }
}
