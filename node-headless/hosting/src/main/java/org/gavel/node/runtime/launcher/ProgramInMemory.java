package org.gavel.node.runtime.launcher;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs a program from a copy of its jar that is read into memory at start-up.
 *
 * <p>Java normally reads a class from the file when it is first needed, which for a node may be during an election days
 * later. If a new version has been copied over the jar by then, the node crashes. This loader's parent is the platform
 * class loader, so that nothing comes from the file unnoticed.
 */
public final class ProgramInMemory extends ClassLoader {
    /** This system property says that nobody replaces the jar, so that the program can start sooner, from the file. */
    public static final String PRIVATE_JAR = "gavel.privateJar";

    /** The URL scheme of resources, including those in the desktop app's style sheets. */
    private static final String PROTOCOL = "gavel-memory";

    static {
        registerAsParallelCapable();
    }

    private final String[] wanted;
    private final JarImage jar;
    private final ProtectionDomain domain;
    private final String version;
    private final URLStreamHandler resources = new Resources();

    private ProgramInMemory(Path file, List<String> wanted, String version) throws IOException {
        super("gavel", getPlatformClassLoader());
        this.wanted = wanted.toArray(new String[0]);
        jar = JarImage.read(file, this::isWanted);
        this.version = version;
        domain = new ProtectionDomain(new CodeSource(file.toUri().toURL(), (Certificate[]) null), null, this, null);
    }

    /**
     * Runs the program's {@code main} again, from memory. That {@code main} must call this method first.
     *
     * @param main the main class
     * @param wanted gives the beginnings of the jar entries that this run may need, such as {@code org/gavel/node/};
     *     the others stay in the file
     * @return false if the program already runs from memory, was not started from a single jar, or has the property
     *     {@link #PRIVATE_JAR}
     */
    public static boolean run(Class<?> main, String[] args, Supplier<List<String>> wanted) {
        if (Boolean.getBoolean(PRIVATE_JAR)) {
            holdJarOpen(main);
            return false;
        }
        String classPath = System.getProperty("java.class.path");
        if (main.getClassLoader() != getSystemClassLoader()
                || classPath.contains(File.pathSeparator)
                || !Files.isRegularFile(Path.of(classPath))) {
            return false;
        }
        ProgramInMemory program;
        try {
            Path file = Path.of(classPath);
            program = new ProgramInMemory(file, wanted.get(), main.getPackage().getImplementationVersion());
        } catch (IOException e) {
            return false; // only Java itself can read this jar, so the program runs from the file
        }
        URL.setURLStreamHandlerFactory(protocol -> protocol.equals(PROTOCOL) ? program.resources : null);
        Thread.currentThread().setContextClassLoader(program);
        program.runMain(main.getName(), args);
        return true;
    }

    /**
     * Lets the program outlive the deletion of its jar. Java opens the jar once for classes, and once more for the
     * first resource, and then keeps both open. Only {@link java.util.ServiceLoader} opens it each time.
     */
    private static void holdJarOpen(Class<?> main) {
        try {
            main.getResource(main.getSimpleName() + ".class").openStream().close();
        } catch (IOException e) {
            // The program meets the same failure if it needs a resource.
        }
    }

    /** This runs for each of the jar's thousands of entries before anything is compiled, so it is a plain loop. */
    private boolean isWanted(String entry) {
        for (String beginning : wanted) {
            if (entry.startsWith(beginning)) {
                return true;
            }
        }
        return false;
    }

    private void runMain(String className, String[] args) {
        try {
            loadClass(className).getMethod("main", String[].class).invoke(null, (Object) args);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(className + " cannot be run from its jar", e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = jar.take(entryOf(name));
        if (bytes == null) {
            return outsideMemory(name);
        }
        definePackageOf(name);
        return defineClass(name, bytes, 0, bytes.length, domain);
    }

    /**
     * Loads a class that this run was not expected to need from the file. An expected class that is not in memory does
     * not exist.
     */
    private Class<?> outsideMemory(String name) throws ClassNotFoundException {
        if (isWanted(entryOf(name))) {
            throw new ClassNotFoundException(name);
        }
        return getSystemClassLoader().loadClass(name);
    }

    private static String entryOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    private synchronized void definePackageOf(String className) {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (getDefinedPackage(name) == null) {
            definePackage(name, null, null, null, null, version, null, null);
        }
    }

    @Override
    protected URL findResource(String name) {
        try {
            return jar.has(name) ? new URL(PROTOCOL, null, -1, "/" + name, resources) : null;
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(name, e);
        }
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        URL found = findResource(name);
        return Collections.enumeration(found == null ? List.of() : List.of(found));
    }

    /** Opens the URLs of resources. */
    private final class Resources extends URLStreamHandler {
        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {
                    connected = true;
                }

                @Override
                public InputStream getInputStream() throws IOException {
                    byte[] bytes = jar.bytes(url.getPath().substring(1));
                    if (bytes == null) {
                        throw new FileNotFoundException(url.toString());
                    }
                    return new ByteArrayInputStream(bytes);
                }
            };
        }
    }
}
