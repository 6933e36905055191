package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.web.WebLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a command which refuses its list has changed nothing. */
class RefusedListsTest {
    @TempDir
    Path folder;

    private Terminal desk;

    @BeforeEach
    void startNodes() throws IOException {
        desk = new Terminal(6, folder);
        desk.world.run(5_000);
    }

    @Test
    void shouldSendNothingUntilAColumnOfAmountsIsNamed() throws IOException {
        Files.writeString(folder.resolve("lots.csv"), "title,start price,Reserv\nZither,50,500\n");

        assertThat(desk.run(ExitCode.USAGE, "sell @lots.csv --way live --name fair"))
                .contains("Reserv=reserve");
        assertThat(desk.run(ExitCode.USAGE, "item import @lots.csv")).contains("Reserv=reserve");

        assertThat(desk.run("sell @lots.csv --way live --name fair --column Reserv=reserve"))
                .contains("sale fair-1");
        assertThat(desk.run("item import @lots.csv --column Reserv=ignore")).contains("added 1 item");
    }

    @Test
    void shouldNameNobodyIfTheContactDetailsDoNotFit() throws IOException {
        String rows = IntStream.rangeClosed(1, WebLimits.CONTACTS_MAX + 1)
                .mapToObj(paddle -> paddle + ",Ada Lund " + paddle + ",a" + paddle + "@example.org\n")
                .collect(Collectors.joining());
        Files.writeString(folder.resolve("guests.csv"), "paddle,name,email\n" + rows);

        assertThat(desk.run(ExitCode.REFUSED, "guests --import @guests.csv")).contains("nothing was imported");
        assertThat(desk.run("guests")).contains("there are no guests yet");
    }
}
