package org.gavel.node.cli.sale;

import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gavel.node.lists.GuestList;
import org.gavel.node.lists.LoneTitles;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.lists.Meaning;
import org.gavel.node.lists.SaleCheck;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import picocli.CommandLine.Option;

/** Holds the options that say how to read a list when the file itself is ambiguous. */
public final class ListOptions {
    /** Names the decimal separator. */
    enum Decimal {
        COMMA(','),
        POINT('.');

        private final char mark;

        Decimal(char mark) {
            this.mark = mark;
        }
    }

    @Option(
            names = "--sheet",
            paramLabel = "NAME",
            description = "the workbook sheet to read (default: the only one that looks like a list)")
    String sheet;

    @Option(
            names = "--decimal",
            paramLabel = "MARK",
            description =
                    "the decimal separator, comma or point, for lists in which a number such as 1.250 is ambiguous")
    Decimal decimal;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "the character encoding of a text file, such as windows-1250 (default: detected)")
    String encoding;

    @Option(
            names = "--column",
            paramLabel = "HEADER=MEANING",
            description =
                    "what a column holds, by its header or letter, such as \"Opening=start price\" or C=ignore; repeat it for each column")
    List<String> columns = List.of();

    @Option(
            names = "--lone-titles",
            paramLabel = "KIND",
            description = "what the rows with nothing but a title are, if that is unclear: lots or headings")
    LoneTitles loneTitles;

    /** Reads a list of lots, and refuses it if a sale would. */
    public LotList read(Path file) {
        LotList list = readUnchecked(file);
        SaleCheck.complaint(list.lots()).ifPresent(complaint -> {
            throw CliException.usage(SystemText.name(file) + ", " + complaint);
        });
        return list;
    }

    /** Reads a list of lots without applying the limits of a sale. */
    public LotList readUnchecked(Path file) {
        try {
            return LotsFile.read(file, hints(Meaning.OF_LOTS));
        } catch (LotsFileException e) {
            throw refusal(e);
        }
    }

    /** Refuses a list whose amounts are ambiguous in its currency, which is asked for only if it matters. */
    public static void requireClear(LotList list, Supplier<String> currency) {
        list.assumedThousands().flatMap(any -> list.ambiguityIn(currency.get())).ifPresent(ambiguity -> {
            throw CliException.usage(ambiguity);
        });
    }

    /** Reads a guest list. */
    public GuestList readGuests(Path file) {
        try {
            return LotsFile.readGuests(file, hints(Meaning.OF_GUESTS));
        } catch (LotsFileException e) {
            throw refusal(e);
        }
    }

    /** Mistakes in cells come with the reading, because a column with the wrong meaning may be their cause. */
    private static CliException refusal(LotsFileException e) {
        List<String> lines = new ArrayList<>(List.of(e.getMessage()));
        if (!e.mistakes().isEmpty()) {
            lines.addAll(e.reading().report());
        }
        return new CliException(ExitCode.USAGE, String.join("\n", lines), e);
    }

    private LotsFile.Hints hints(List<Meaning> possible) {
        Map<String, Meaning> meanings = new LinkedHashMap<>();
        for (String column : columns) {
            int equals = column.lastIndexOf('=');
            String words = column.substring(equals + 1).strip().replaceAll("[-_]", " ");
            Meaning meaning = possible.stream()
                    .filter(each -> equals > 0 && each.words().equalsIgnoreCase(words))
                    .findFirst()
                    .orElseThrow(() -> CliException.usage(
                            "--column must be HEADER=MEANING, not '" + column + "'; the meanings are "
                                    + possible.stream().map(Meaning::words).collect(Collectors.joining(", "))));
            String header = column.substring(0, equals).strip();
            if (meanings.put(header, meaning) != null) {
                throw CliException.usage("--column names '" + header + "' twice; give each column one meaning");
            }
        }
        return LotsFile.Hints.of(sheet, charset(), decimal == null ? 0 : decimal.mark, meanings)
                .with(loneTitles);
    }

    private Charset charset() {
        try {
            return encoding == null ? null : Charset.forName(encoding);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "there is no encoding '" + encoding + "'; common ones are UTF-8, windows-1252 and windows-1250",
                    e);
        }
    }
}
