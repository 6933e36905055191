package org.gavel.node.verification.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * A class loader for a patched copy of Gavel. It defines the patched classes from the given bytes and all other Gavel
 * classes again from the class path, so only JDK types can pass in and out.
 *
 * <p>It refuses to load the classes that open sockets or files, so patched code can run only in a simulation.
 */
public final class PatchedClasses extends ClassLoader {
    private static final String GAVEL = "org.gavel.";
    /** The packages that use the real network and disk; see {@code protocol.host}. */
    private static final String[] FORBIDDEN = {GAVEL + "protocol.host.udp.", GAVEL + "protocol.host.disk."};

    private final Map<String, byte[]> patched;

    /** @param patched the patched class files by class name; empty for the unmodified program */
    public PatchedClasses(Map<String, byte[]> patched) {
        super(PatchedClasses.class.getClassLoader());
        this.patched = Map.copyOf(patched);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(GAVEL)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        for (String forbidden : FORBIDDEN) {
            if (name.startsWith(forbidden)) {
                throw new ClassNotFoundException(
                        name + " uses the real network or disk, which patched code is not allowed to do");
            }
        }
        byte[] bytes = patched.getOrDefault(name, null);
        if (bytes == null) {
            bytes = unpatched(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    /**
     * Reads a class from the jar file, because the program may have dropped the bytes of classes that it has loaded.
     */
    private static byte[] unpatched(String name) throws ClassNotFoundException {
        try (InputStream in = getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
