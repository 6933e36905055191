package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.StreamSupport;

/** Shows this machine's files as Java does on macOS, where creation times are whole seconds. */
final class WholeSecondFileSystem extends FileSystem {
    private static final FileSystem REAL = FileSystems.getDefault();
    private static final WholeSecondFileSystem INSTANCE = new WholeSecondFileSystem();

    private final FileSystemProvider provider = new WholeSecondProvider();

    private WholeSecondFileSystem() {}

    /** Returns the path of this file system that stands for a real one. */
    static Path wrap(Path real) {
        return (Path) Proxy.newProxyInstance(
                WholeSecondFileSystem.class.getClassLoader(), new Class<?>[] {Path.class}, new Forwarder(real));
    }

    static Path unwrap(Path path) {
        return Proxy.isProxyClass(path.getClass()) ? ((Forwarder) Proxy.getInvocationHandler(path)).real() : path;
    }

    /** Forwards each call to the real path, and keeps the resulting paths in this file system. */
    private record Forwarder(Path real) implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if ("getFileSystem".equals(method.getName())) {
                return INSTANCE;
            }
            Object[] forwarded = Arrays.stream(arguments == null ? new Object[0] : arguments)
                    .map(argument -> argument instanceof Path path ? unwrap(path) : argument)
                    .toArray();
            try {
                Object result = method.invoke(real, forwarded);
                return result instanceof Path path ? wrap(path) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return REAL.getSeparator();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return StreamSupport.stream(REAL.getRootDirectories().spliterator(), false)
                .map(WholeSecondFileSystem::wrap)
                .toList();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return REAL.getFileStores();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return REAL.supportedFileAttributeViews();
    }

    @Override
    public Path getPath(String first, String... more) {
        return wrap(REAL.getPath(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String syntaxAndPattern) {
        PathMatcher matcher = REAL.getPathMatcher(syntaxAndPattern);
        return path -> matcher.matches(unwrap(path));
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        return REAL.getUserPrincipalLookupService();
    }

    @Override
    public WatchService newWatchService() throws IOException {
        throw new UnsupportedOperationException();
    }
}
