package org.gavel.node.runtime.cache;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.runtime.cache.ClassArchives.Kind;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;

/** Lets the nodes that a command starts use a class archive, and makes that archive while they first run. */
public final class CachedNodes implements AutoCloseable {
    private static final String CACHE = "nodes";

    private final JvmLauncher original;
    /** This and the archives are null if there is no cache. */
    private final CachedCopy copy;

    private final ClassArchives archives;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** @param original starts the nodes if there is no cache */
    public CachedNodes(JvmLauncher original) {
        this.original = original;
        copy = CachedCopy.ownJar(original.classPath())
                .filter(jar -> !original.flags().contains(JvmFlags.PRIVATE_JAR)) // The app has a copy of its own.
                .flatMap(jar -> CachedCopy.open(jar, CachedCopy.cacheFolder(CACHE)))
                .orElse(null);
        archives = copy == null ? null : new ClassArchives(copy, JvmFlags.given(), Kind.NODE);
        if (copy != null) {
            Thread thread = new Thread(this::fillCache, "fill-cache");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void fillCache() {
        try {
            copy.keep();
            archives.makeUntil(closed);
        } catch (IOException e) {
            // The next start tries again.
        }
    }

    /** Returns the launcher for the next nodes. The cache may have been deleted or damaged since the last ones. */
    public JvmLauncher launcher() {
        if (copy == null || !copy.isIntact()) {
            return original;
        }
        List<String> flags = new ArrayList<>(original.flags());
        flags.addAll(archives.flags(Kind.NODE));
        flags.add(JvmFlags.PRIVATE_JAR);
        return JvmLauncher.of(copy.jar().toString()).withFlags(flags);
    }

    @Override
    public void close() {
        closed.complete(null);
        if (copy != null) {
            archives.close();
            copy.close();
        }
    }
}
