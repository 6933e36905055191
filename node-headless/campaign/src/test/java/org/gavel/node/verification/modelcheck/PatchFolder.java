package org.gavel.node.verification.modelcheck;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.verification.mutation.Patch;

/** Finds the patches of deliberate bugs. */
public final class PatchFolder {
    private PatchFolder() {}

    /** Returns the patch files in a folder, sorted by name. */
    public static List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(Patch.SUFFIX))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
