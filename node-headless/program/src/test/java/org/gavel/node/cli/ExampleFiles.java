package org.gavel.node.cli;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.protocol.seal.Phrase;

/** Creates the files that the help's examples read. */
final class ExampleFiles {
    private static final String HISTORY =
            """
            {"type":"terms","startPrice":10,"increment":0.50}
            {"time":"14:03:07.100","client":"%1$s","type":"invoke","op":"bid","amount":5}
            {"time":"14:03:07.180","client":"%1$s","type":"ok","result":"rejected"}
            """;

    private ExampleFiles() {}

    /** Returns the file's path in the folder. A file that an example only writes is not created. */
    static Path provide(Path folder, String name) throws IOException {
        Path file = folder.resolve(name);
        switch (name) {
            case "list.csv" -> Files.writeString(file, "Lot,Title,Price,Opening\n1,Lamp,40,10\n");
            case "items.json" ->
                Files.writeString(
                        file, "[{\"id\":\"vase\",\"title\":\"Vase\",\"startPriceCents\":4000,\"incrementCents\":100}]");
            case "sheets.txt" -> Files.writeString(file, "12 47 130\n");
            case "hall.conf" -> Files.writeString(file, "cluster = hall\n");
            case "passphrase.txt", "words.txt" ->
                Files.writeString(file, String.join(" ", Phrase.list().subList(0, Phrase.WORDS)));
            case "demo.jsonl", "mine.jsonl", "ana.jsonl", "bo.jsonl" ->
                Files.writeString(file, HISTORY.formatted(name.replace(".jsonl", "")));
            case "guests.xlsx" -> writeWorkbook(file, "Paddle,Name", "47,Anna Berger");
            case "Silent auction.xlsx" -> writeWorkbook(file, "Title,Start price", "Lamp,40");
            case "stock.xlsx" -> writeWorkbook(file, "Title,Opening", "Vase,40");
            case "vase.jpg", "lamp.jpg" ->
                ImageIO.write(new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB), "jpg", file.toFile());
            case "photos" -> provide(Files.createDirectories(file), "lamp.jpg");
            default -> {}
        }
        return file;
    }

    private static void writeWorkbook(Path file, String... rows) throws IOException {
        try (OutputStream out = Files.newOutputStream(file);
                Workbook workbook = new Workbook(out, "Gavel", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Spring");
            for (int row = 0; row < rows.length; row++) {
                String[] cells = rows[row].split(",");
                for (int column = 0; column < cells.length; column++) {
                    sheet.value(row, column, cells[column]);
                }
            }
        }
    }
}
