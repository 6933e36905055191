package org.gavel.node.verification.mutation.compiler;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gavel.node.verification.mutation.BrokenRule;
import org.gavel.node.verification.mutation.Patch;

/**
 * The build step that compiles each rule's patch, because users may have neither a compiler nor the sources. If a patch
 * does not fit the sources, the build fails and names it.
 */
public final class BrokenRulesBuild {
    /** A fixed timestamp keeps the build reproducible. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 11, 22, 0, 0);

    private BrokenRulesBuild() {}

    /**
     * @param args the folder that contains the modules, and this module's output folder with its classes and resources
     */
    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[1]).resolve(BrokenRule.FOLDER);
        for (String name : BrokenRule.NAMES) {
            Patch patch = PatchFiles.read(folder.resolve(name + Patch.SUFFIX), List.of());
            write(PatchCompiler.compile(patch, Path.of(args[0])), folder.resolve(name + BrokenRule.ARCHIVE));
        }
    }

    private static void write(Map<String, byte[]> classes, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream archive = new ZipOutputStream(out)) {
            for (Map.Entry<String, byte[]> one : classes.entrySet()) {
                ZipEntry entry = new ZipEntry(one.getKey());
                entry.setTimeLocal(ENTRY_TIME);
                archive.putNextEntry(entry);
                archive.write(one.getValue());
            }
        }
    }
}
