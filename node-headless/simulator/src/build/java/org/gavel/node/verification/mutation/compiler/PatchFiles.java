package org.gavel.node.verification.mutation.compiler;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.verification.mutation.Patch;

/** Finds and reads patch files in the source tree. */
public final class PatchFiles {
    private PatchFiles() {}

    /**
     * Reads a patch and names it after its file.
     *
     * @param requiredKeys the header keys that the patch must have
     */
    public static Patch read(Path file, List<String> requiredKeys) {
        try {
            String name = file.getFileName().toString().replace(Patch.SUFFIX, "");
            return Patch.read(name, Files.readAllLines(file), requiredKeys);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
