package org.gavel.desktop.launch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.gavel.node.system.NativePaths;
import org.gavel.node.system.SystemText;

/**
 * The folder into which JavaFX unpacks native libraries that do not lie beside its jar. JavaFX tries the account's home
 * folder first and the temporary folder second.
 */
public final class NativeCache {
    private static final String PROPERTY = "javafx.cachedir";

    private NativeCache() {}

    /** Points JavaFX at HOME where that differs from the account's home folder. Call it before the toolkit starts. */
    public static void followHome() {
        if (System.getProperty(PROPERTY) == null && !SystemText.home().equals(SystemText.accountHome())) {
            System.setProperty(PROPERTY, SystemText.home() + "/.openjfx/cache/gavel");
        }
    }

    /**
     * Returns the option that points JavaFX at this copy's folder, if Java cannot load a library from the home folder.
     */
    static List<String> flags(Path copy) {
        return System.getProperty(PROPERTY) != null || NativePaths.isUsable(SystemText.home())
                ? List.of()
                : List.of("-D" + PROPERTY + "=" + copy.getParent());
    }

    /** Explains a failed start of the toolkit if neither folder can be written. */
    public static Optional<String> whyUnusable(Path home, Path temporary) {
        if (Files.isWritable(home) || Files.isWritable(temporary)) {
            return Optional.empty();
        }
        return Optional.of("JavaFX cannot unpack its libraries, because neither " + home + " nor " + temporary
                + " can be written. Set HOME to a folder that you can write to.");
    }
}
