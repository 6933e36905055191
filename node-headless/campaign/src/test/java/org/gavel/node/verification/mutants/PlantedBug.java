package org.gavel.node.verification.mutants;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.gavel.node.verification.modelcheck.PatchFolder;
import org.gavel.node.verification.mutation.Patch;
import org.gavel.node.verification.mutation.compiler.PatchCompiler;
import org.gavel.node.verification.mutation.compiler.PatchFiles;

/**
 * A mistake that somebody could have made, as a patch of production sources: proof that the campaign would have found it. Those that {@code break-rule} shows to
 * people are among them, and stay where the program has them.
 *
 * @param file of the patch, which says what the mistake is (says), which rule of protocol.md it breaks (source), and which campaign has to find it (profile, see {@link Trial})
 */
record PlantedBug(Patch patch, Path file) {
    private static final List<String> FOLDERS = List.of("node-headless/campaign/src/test/resources/planted", "node-headless/simulator/src/main/resources/broken-rules");

    /** All there are, by name. */
    static List<PlantedBug> all() {
        return FOLDERS.stream().flatMap(folder -> PatchFolder.list(Project.directory().resolve(folder)).stream()).map(PlantedBug::read)
            .sorted(Comparator.comparing(PlantedBug::name)).toList();
    }

    private static PlantedBug read(Path file) {
        return new PlantedBug(PatchFiles.read(file, List.of("says", "source", "profile")), file);
    }

    String name() {
        return patch.name();
    }

    String profile() {
        return patch.about().get("profile");
    }

    /** Those with this mistake in them, by name. */
    Map<String, byte[]> classes() {
        return PatchCompiler.compile(patch, Project.directory());
    }
}
