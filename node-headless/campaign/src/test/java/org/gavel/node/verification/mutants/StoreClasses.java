package org.gavel.node.verification.mutants;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Loads patched classes for {@link StoreCampaign}, which writes files in a temporary folder. It cannot use
 * {@code PatchedClasses}, because that loader denies patched code any access to a disk.
 */
final class StoreClasses extends ClassLoader {
    private final Map<String, byte[]> patched;

    StoreClasses(Map<String, byte[]> patched) {
        super(getPlatformClassLoader());
        this.patched = patched;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!name.startsWith("org.gavel.")) {
            return getSystemClassLoader().loadClass(name);
        }
        try (InputStream original = getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] bytes = patched.containsKey(name) ? patched.get(name) : original.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
