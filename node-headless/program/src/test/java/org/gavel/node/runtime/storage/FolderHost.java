package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.runtime.identity.NodeIdentity;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.junit.jupiter.api.Assertions;

/**
 * Gives a simulated host a real data folder. Each write returns only once it is in its file, so that the speed of the
 * disk does not affect the simulation.
 */
public final class FolderHost implements AutoCloseable {
    private static final Fsync UNFORCED = (path, channel, withLength) -> {};
    private static final long WRITE_MS_MAX = 60_000;

    private final SimulatedHost simulated;
    private final NodeDataDirectory directory;
    private final Store files;
    private boolean hasStartedOver;

    /** Opens the folder as a node's process does. */
    public FolderHost(SimulatedHost simulated, Path folder, NodeDataDirectory.Start start) throws IOException {
        this.simulated = simulated;
        directory = NodeDataDirectory.open(folder, start, UNFORCED);
        files = directory.lasting(damage -> {}, Assertions::fail).source().open(Runnable::run);
    }

    public NodeIdentity identity() {
        return directory.identity();
    }

    /** Returns the simulated host, with the folder in place of its disk. */
    public Host host() {
        Store store = proxy(Store.class, (self, method, arguments) -> callStore(method, arguments));
        return proxy(
                Host.class,
                (self, method, arguments) ->
                        method.getName().equals("store") ? store : call(simulated, method, arguments));
    }

    private Object callStore(Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("writeInProgress")) {
            return 0L; // Minutes of simulated time can pass while the writer's thread tidies up after a write.
        }
        if (arguments == null || !(arguments[arguments.length - 1] instanceof Runnable onStored)) {
            return call(files, method, arguments);
        }
        if (hasStartedOver) {
            return null; // Such a write never completes.
        }
        hasStartedOver = method.getName().equals("startOver");
        CompletableFuture<Void> stored = new CompletableFuture<>();
        arguments[arguments.length - 1] = (Runnable) () -> stored.complete(null);
        boolean isLazy = method.getName().equals("storeEntriesLazily");
        call(files, isLazy ? Store.class.getMethod("storeEntries", method.getParameterTypes()) : method, arguments);
        stored.get(WRITE_MS_MAX, TimeUnit.MILLISECONDS);
        simulated.schedule(0, onStored);
        return null;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() throws IOException {
        directory.close();
    }
}
