package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes random lists with random headers, layouts, number formats and file formats, and reads them back. */
class RandomListsTest {
    private static final int SEEDS = Integer.getInteger("gavel.lists", 100);
    private static final long ABOVE_ALL_AMOUNTS_CENTS = 500_100;
    private static final List<String> THINGS = List.of(
            "Crème brûlée set",
            "Kite, red",
            "Monitor 24\"",
            "\"Spa\" basket",
            "Tea; biscuits",
            "Total body workout",
            "Photo session",
            "Gift",
            "Größe 38 dress",
            "Start your garden",
            "Lot of books");

    @TempDir
    Path folder;

    @Test
    void shouldReadBackWhatWasWritten() throws IOException {
        for (int seed = 1; seed <= SEEDS; seed++) {
            RandomList list = new RandomList(new Random(seed * 7919L));
            Path file = list.save(folder);
            try {
                assertThat(LotsFile.read(file, LotsFile.Hints.NONE).lots())
                        .as("seed %d: %s", seed, list.rows)
                        .isEqualTo(list.lots);
            } catch (LotsFileException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + " in " + list.rows, e);
            }
        }
    }

    /** A cell is null, a text, or a {@link Long} amount in cents. */
    private record Column(String header, Function<Lot, Object> cell) {}

    /** One list, with the lots that it means. */
    private static final class RandomList {
        private final Random random;
        private final List<Column> columns = new ArrayList<>();
        private final List<List<Object>> rows = new ArrayList<>();
        private final List<Lot> lots = new ArrayList<>();

        RandomList(Random random) {
            this.random = random;
            add(Lot::title, "Item", "Item Name", "Title", "Item donated", "Bezeichnung", "Désignation", "Artículo");
            add(
                    Lot::startPriceCents,
                    "Opening bid",
                    "Min. bid",
                    "Starting Bid ($)",
                    "Startpreis",
                    "Mise à prix",
                    "Inzet");
            boolean numbered = maybe(Lot::lot, "Item #", "Lot", "Item No.", "#", "Los-Nr.", "N° de lot", "Lotto");
            boolean described = maybe(Lot::description, "Description", "Item description", "Beschreibung", "Details");
            boolean stepped = maybe(Lot::incrementCents, "Bid increment", "Min. raise", "Schritt", "Rilancio minimo");
            boolean reserved = maybe(Lot::reserveCents, "Reserve", "Reserve price", "Limit", "Prix de réserve");
            boolean sellers = maybe(Lot::seller, "Donor", "Name of donor", "Donated by", "Spender", "Offert par");
            boolean valued = maybe(
                    lot -> lot.valueCents() == null ? "Priceless" : lot.valueCents(),
                    "Value",
                    "FMV",
                    "Retail price",
                    "Wert");
            maybe(lot -> amount(), "Price", "Estimate");
            boolean buyNow = maybe(Lot::buyNowCents, "Buy now", "Buy It Now Price", "Guaranteed bid", "Sofortkauf");
            maybe(lot -> amount(), "Winning bid", "Last year's price");
            boolean categories = maybe(Lot::category, "Category", "Kategorie");
            maybe(lot -> pick("Toys", "Food"), "Item type", "Winner name", "Notes");
            maybe(lot -> String.valueOf(1 + random.nextInt(3)), "Qty", "Table #", "Paddle number");
            Collections.shuffle(columns, random);

            if (random.nextBoolean()) {
                addText(pick("Spring auction", "Silent auction items, final list"));
                addText(null);
            }
            boolean capitals = random.nextInt(4) == 0;
            rows.add(columns.stream()
                    .<Object>map(column -> capitals ? column.header().toUpperCase(Locale.ROOT) : column.header())
                    .toList());
            String prefix = pick("", "10", "S-");
            int first = random.nextInt(THINGS.size());
            for (int n = 1, count = 1 + random.nextInt(THINGS.size()); n <= count; n++) {
                if (random.nextInt(6) == 0) {
                    addText(pick("FOOD AND DRINK", "For children:", null));
                }
                LotTexts texts = LotTexts.of(
                        THINGS.get((first + n) % THINGS.size()),
                        described ? pick("As new", "Two nights, for six.\nNot in July.", null) : null);
                Long start = amount();
                Long step = stepped ? pick(50L, 500L, null) : null;
                Long reserve = reserved ? pick(amount(), null) : null;
                texts = texts.with(LotField.SELLER, sellers ? pick("Class 4", "Bäckerei am Markt", null) : null);
                texts = texts.with(LotField.CATEGORY, categories ? pick("Toys", "Food", null) : null);
                Lot lot = new Lot(
                        (numbered ? prefix : "") + n,
                        texts,
                        start,
                        step,
                        reserve,
                        rows.size() + 1,
                        buyNow ? pick(ABOVE_ALL_AMOUNTS_CENTS + amount(), null) : null,
                        null,
                        null,
                        valued ? pick(amount(), amount(), null) : null);
                lots.add(lot);
                rows.add(
                        columns.stream().map(column -> column.cell().apply(lot)).toList());
            }
            if (random.nextBoolean()) {
                long sum = lots.stream().mapToLong(Lot::startPriceCents).sum();
                Lot total = ListedLots.lot(
                        null, pick("Total", "Grand total:", "Summe"), null, sum, null, null, null, null, 0);
                rows.add(columns.stream()
                        .map(column -> column.cell().apply(total))
                        .toList());
            }
        }

        private void add(Function<Lot, Object> cell, String... headers) {
            columns.add(new Column(pick(headers), cell));
        }

        private boolean maybe(Function<Lot, Object> cell, String... headers) {
            boolean added = random.nextBoolean();
            if (added) {
                add(cell, headers);
            }
            return added;
        }

        private void addText(String text) {
            List<Object> row = new ArrayList<>(Collections.nCopies(columns.size(), null));
            row.set(0, text);
            rows.add(row);
        }

        private Long amount() {
            return (1L + random.nextInt(pick(50, 5_000))) * 100 + pick(0, 0, 50, 99);
        }

        @SafeVarargs
        private <T> T pick(T... options) {
            return options[random.nextInt(options.length)];
        }

        Path save(Path folder) throws IOException {
            return random.nextInt(5) == 0
                    ? saveWorkbook(folder.resolve("list.xlsx"))
                    : saveText(folder.resolve("list.csv"));
        }

        private Path saveText(Path file) throws IOException {
            String separator = pick(",", ";", "\t", "|");
            String lineEnd = pick("\n", "\r\n");
            boolean quoteAll = random.nextInt(4) == 0;
            Locale locale = pick(Locale.US, Locale.GERMANY);
            boolean dollars =
                    columns.stream().anyMatch(column -> column.header().contains("$"));
            String format =
                    pick("%.2f", "%,.2f", "$%,.2f", dollars ? "%,.2f $" : "%,.2f €", dollars ? "USD %.2f" : "EUR %.2f");
            StringBuilder text = new StringBuilder();
            for (List<Object> row : rows) {
                text.append(row.stream()
                                .map(cell -> cell instanceof Long cents
                                        ? String.format(locale, format, BigDecimal.valueOf(cents, 2))
                                        : cell == null ? "" : (String) cell)
                                .map(cell -> quoteAll
                                                || cell.contains(separator)
                                                || cell.contains("\"")
                                                || cell.contains("\n")
                                        ? '"' + cell.replace("\"", "\"\"") + '"'
                                        : cell)
                                .collect(Collectors.joining(separator)))
                        .append(lineEnd);
            }
            String encoding = pick("UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252");
            String mark = encoding.equals("UTF-8") ? pick("", "\ufeff") : "";
            return Files.writeString(file, mark + text, Charset.forName(encoding));
        }

        private Path saveWorkbook(Path file) throws IOException {
            try (OutputStream out = Files.newOutputStream(file);
                    Workbook workbook = new Workbook(out, "Test", "1.0")) {
                workbook.newWorksheet("Notes").value(0, 0, "Book the hall");
                Worksheet sheet = workbook.newWorksheet("List");
                String format = pick("General", "#,##0.00", "\"$\"#,##0.00");
                for (int row = 0; row < rows.size(); row++) {
                    for (int column = 0; column < columns.size(); column++) {
                        if (rows.get(row).get(column) instanceof Long cents) {
                            sheet.value(row, column, BigDecimal.valueOf(cents, 2));
                            sheet.style(row, column).format(format).set();
                        } else if (rows.get(row).get(column) instanceof String text) {
                            sheet.value(row, column, text);
                        }
                    }
                }
            }
            return file;
        }
    }
}
