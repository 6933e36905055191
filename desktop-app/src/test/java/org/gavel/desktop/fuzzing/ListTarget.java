package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;

/** Reads a text file as a list of lots or of guests. */
final class ListTarget implements FuzzTarget {
    private final boolean guests;

    ListTarget(boolean guests) {
        this.guests = guests;
    }

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        List<String> lists = guests
                ? List.of(
                        "Paddle,Name,Phone,E-mail\n1,Ada,+44 20 7946 0000,ada@example.org\n2,\"Lee, Sam\",,\n",
                        "First name;Last name\nAda;Lee\nNoa;Kim\n")
                : List.of(
                        Files.readString(Path.of("../docs/examples/lots.csv")),
                        "Lot;Title;Start price;Buy now;Fixed price;Quantity\n001;Lamp;1.250,50 €;2000;;\n2a;Ticket;;;12 each;40\n");
        return lists.stream()
                .flatMap(text -> Stream.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)
                        .map(text::getBytes))
                .toList();
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        return read(Files.write(folder.resolve("list.csv"), input));
    }

    boolean read(Path file) {
        try {
            if (guests) {
                LotsFile.readGuests(file, LotsFile.Hints.NONE).reading().report();
            } else {
                LotsFile.read(file, LotsFile.Hints.NONE).report();
            }
            return true;
        } catch (LotsFileException e) {
            return false;
        }
    }
}
