package org.gavel.node.verification.mutants;

import java.nio.file.Files;
import java.nio.file.Path;

/** Where the sources lie. */
final class Project {
    private Project() { }

    /** The directory with the modules; tests run in one of them. */
    static Path directory() {
        Path here = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(here.resolve("shared-protocol"))) {
            here = here.getParent();
            if (here == null) {
                throw new AssertionError("planted bugs are patches of the sources; run this within the project's directory");
            }
        }
        return here;
    }
}
