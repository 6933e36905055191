package org.gavel.node.cli.output;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/** Describes a cluster's catalogue for people. A null status stands for the built-in catalogue. */
public final class CatalogueLines {
    private CatalogueLines() {}

    /** Returns the lines that {@code status} shows. */
    public static List<String> status(CatalogueStatus catalogue) {
        if (catalogue == null) {
            return List.of("catalogue: built in");
        }
        List<String> lines = new ArrayList<>();
        lines.add("catalogue: " + (catalogue.location() == null ? "a database" : catalogue.location())
                + (catalogue.isAvailable() ? "" : " (unavailable" + since(catalogue.downSinceMs()) + ")"));
        if (!catalogue.isAvailable()) {
            lines.add(catalogue.problem());
        }
        int waiting = catalogue.waitingResults();
        if (waiting > 0) {
            lines.add(Plurals.count(waiting, "result is", "results are") + " waiting to be written to the database");
        }
        catalogue.invalidRows().forEach(row -> lines.add("skipped: " + row));
        long unnamed = catalogue.invalidRowCount() - catalogue.invalidRows().size();
        if (unnamed > 0) {
            lines.add("skipped: " + unnamed + " more; 'catalogue check' shows the invalid rows");
        }
        if (catalogue.conflict() != null) {
            lines.add(catalogue.conflict());
        }
        return lines.stream().map(PlainText::line).toList();
    }

    private static String since(long atMs) {
        ZoneId here = ZoneId.systemDefault();
        return atMs == 0 ? "" : " since " + Timestamps.text(atMs, here, LocalDate.now(here));
    }

    /** Returns the reasons why {@code list} may be incomplete. */
    public static List<String> gaps(CatalogueStatus catalogue) {
        if (catalogue == null) {
            return List.of();
        }
        if (!catalogue.isAvailable()) {
            return List.of(PlainText.line(catalogue.problem()));
        }
        return catalogue.invalidRows().isEmpty()
                ? List.of()
                : List.of("the database has invalid rows, which are skipped; 'catalogue check' shows them");
    }
}
