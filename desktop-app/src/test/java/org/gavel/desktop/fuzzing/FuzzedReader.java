package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The readers that {@code .ci/fuzz} tries. */
enum FuzzedReader {
    WORKBOOKS(WorkbookTarget::new),
    LOTS(() -> new ListTarget(false)),
    GUESTS(() -> new ListTarget(true)),
    BACKUPS(BackupTarget::new),
    LOGS(LogTarget::new),
    EXIF(ExifTarget::new),
    CLERK(ClerkTarget::new),
    LESSONS(LessonTarget::new),
    RECORDINGS(RecordingTarget::new);

    private final Supplier<FuzzTarget> target;

    FuzzedReader(Supplier<FuzzTarget> target) {
        this.target = target;
    }

    FuzzTarget newTarget() {
        return target.get();
    }

    /** Returns the files of a folder of the project, by name. Tests run in this module's folder. */
    static List<Path> files(String folder) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("..", folder))) {
            return files.sorted().toList();
        }
    }
}
