package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.recording.TraceFile;
import org.gavel.node.verification.linearizability.HistoryFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
class PrivateFilesTest {
    private static final String PRIVATE = "rw-------";

    @TempDir
    Path folder;

    @Test
    void shouldKeepResultsBillsAndPaddleCardsFromOtherAccounts() throws IOException {
        Evening evening = new Evening(folder);

        evening.succeed("results --save @results.xlsx --bills @bills.html");
        evening.succeed("checkout 47 --bills @bill.html");
        evening.succeed("cards --paddles @paddles.html");

        for (String name : List.of("results.xlsx", "bills.html", "bill.html", "paddles.html")) {
            assertThat(mode(name)).as(name).isEqualTo(PRIVATE);
        }
        assertThat(mode("lots.html")).as("lot cards are public").isEqualTo(mode("lots.csv"));
    }

    @Test
    void shouldNotPassOnThePermissionsOfAnEarlierExport() throws IOException {
        Evening evening = new Evening(folder);
        evening.succeed("results --save @results.csv");
        share(folder.resolve("results.csv"));
        evening.keepOnlyANodeThatMissedTheEnd();

        evening.run("results --save @results.csv");

        assertThat(mode("results.csv")).isEqualTo(PRIVATE);
        assertThat(mode("results.csv.1.bak")).isEqualTo(PRIVATE);
    }

    @Test
    void shouldKeepHistoriesAndRecordingsPrivate() throws IOException {
        HistoryFile.close(HistoryFile.append(folder.resolve("new.jsonl"), "ada"));
        HistoryFile.close(HistoryFile.append(share(Files.createFile(folder.resolve("old.jsonl"))), "ada"));
        TraceFile.write(folder.resolve("recording.jsonl"), "hall", List.of());

        assertThat(List.of(mode("new.jsonl"), mode("old.jsonl"), mode("recording.jsonl")))
                .containsOnly(PRIVATE);
    }

    @Test
    void shouldBePrivateWhileItIsBeingWritten() throws IOException {
        List<String> modes = new ArrayList<>();

        AtomicFile.writeDocument(folder.resolve("backup.gavel"), out -> {
            try (Stream<Path> unfinished = Files.list(folder)) {
                modes.add(mode(unfinished.findFirst().orElseThrow().toString()));
            }
        });

        assertThat(modes).containsExactly(PRIVATE);
    }

    private static Path share(Path file) throws IOException {
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
    }
}
