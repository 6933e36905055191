package org.gavel.desktop.screens.sale.lists;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.gavel.desktop.feed.Failures;
import org.gavel.node.lists.Advice;
import org.gavel.node.lists.Decoding;
import org.gavel.node.lists.ListQuestion;
import org.gavel.node.lists.LoneTitles;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFile.Hints;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.lists.Meaning;
import org.gavel.node.lists.Reading;
import org.gavel.node.lists.SaleCheck;
import org.gavel.node.system.SystemText;

/**
 * A lot list under review: its file, the user's choices of sheet, encoding, columns and number format, and what the
 * reader made of them. Every choice reads the file again in the background. The model uses no controls.
 */
final class ImportModel {
    private final Executor background;
    private final Executor ui;
    private final Runnable changed;
    private Path file;
    private Hints hints = Hints.NONE;
    private Result result = new Result(null, null);
    /** The reading that was started last and has not finished, or null. The results of earlier ones are dropped. */
    private CompletableFuture<Result> pending;

    /** Holds either a list or the reason why there is none, and neither before a list is chosen. */
    private record Result(LotList list, LotsFileException failure) {
        static Result of(LotList list) {
            return SaleCheck.complaint(list.lots())
                    .map(complaint -> new Result(null, new LotsFileException(complaint, list.reading())))
                    .orElse(new Result(list, null));
        }
    }

    /** @param changed called on the {@code ui} executor's thread whenever the model changes */
    ImportModel(Executor background, Executor ui, Runnable changed) {
        this.background = background;
        this.ui = ui;
        this.changed = changed;
    }

    /** Reads a file. The choices for an earlier file are dropped, because the columns may have moved. */
    void open(Path chosen) {
        file = chosen;
        result = new Result(null, null);
        read(Hints.NONE);
    }

    /** Takes a list that does not come from a file. */
    void use(LotList list) {
        file = null;
        pending = null;
        hints = Hints.NONE;
        result = Result.of(list);
        changed.run();
    }

    /**
     * Reads the file again after the user has corrected it. The sheet and the number format are kept, but the encoding
     * is detected again, because saving may have changed it.
     */
    void readAgain() {
        chooseSheet(hints.sheet());
    }

    void chooseSheet(String sheet) {
        read(Hints.of(sheet, null, hints.decimalMark(), Map.of()));
    }

    /** Reads a text in another encoding. The columns are found again, because their headers may have been garbled. */
    void chooseEncoding(Charset encoding) {
        read(Hints.of(null, encoding, hints.decimalMark(), Map.of()));
    }

    /** Returns the encoding that the user chose or should check, which is none for Unicode and for a workbook. */
    Optional<Charset> encoding() {
        Decoding decoding = reading().decoding();
        return Optional.ofNullable(hints.encoding()).or(() -> decoding.note().map(shown -> decoding.encoding()));
    }

    /** @param mark the decimal separator, or 0 to detect it */
    void chooseDecimalMark(char mark) {
        read(Hints.of(hints.sheet(), hints.encoding(), mark, hints.columns()).with(hints.loneTitles()));
    }

    /**
     * Gives a column a meaning, which any other column loses. The remaining columns stay as they are shown, except that
     * the reader still asks about unknown amounts.
     */
    void assign(Reading.Column column, Meaning meaning) {
        Map<String, Meaning> columns = shownColumns(List.of());
        columns.replaceAll((key, former) -> former == meaning ? Meaning.IGNORE : former);
        columns.put(column.key(), meaning);
        read(Hints.of(reading().sheet(), hints.encoding(), hints.decimalMark(), columns)
                .with(hints.loneTitles()));
    }

    /** Answers the reader's question by confirming the sheet, and the columns if the question is about them. */
    void confirm() {
        boolean aboutColumns = !askedLetters().isEmpty();
        read(Hints.of(
                        reading().sheet(),
                        hints.encoding(),
                        hints.decimalMark(),
                        aboutColumns ? shownColumns(askedLetters()) : Map.of())
                .with(hints.loneTitles()));
    }

    /** Answers the reader's question about the rows that have nothing but a title. */
    void choose(LoneTitles kind) {
        read(hints.with(kind));
    }

    /** @param confirmed the letters of the columns that are left out even if they hold unknown amounts */
    private Map<String, Meaning> shownColumns(List<String> confirmed) {
        Map<String, Meaning> columns = new LinkedHashMap<>();
        reading().columns().stream()
                .filter(column -> !column.undecided()
                        || confirmed.contains(column.letter())
                        || hints.columns().containsKey(column.key()))
                .forEach(column -> columns.put(column.key(), meaning(column)));
        return columns;
    }

    /** Returns a column's meaning, which reflects a choice even before the file has been read again. */
    Meaning meaning(Reading.Column column) {
        return hints.columns().getOrDefault(column.key(), column.meaning());
    }

    private void read(Hints chosen) {
        hints = chosen;
        Path source = file;
        CompletableFuture<Result> started = CompletableFuture.supplyAsync(() -> read(source, chosen), background)
                .exceptionally(e -> new Result(null, new LotsFileException(Failures.message(e), e)));
        pending = started;
        changed.run();
        started.thenAcceptAsync(
                read -> {
                    if (pending == started) {
                        pending = null;
                        result = read;
                        changed.run();
                    }
                },
                ui);
    }

    private static Result read(Path file, Hints hints) {
        try {
            return Result.of(LotsFile.read(file, hints.with(Advice.MENUS)));
        } catch (LotsFileException e) {
            return new Result(null, e);
        }
    }

    /** Returns the file, or null if there is none. */
    Path file() {
        return file;
    }

    boolean isReading() {
        return pending != null;
    }

    char decimalMark() {
        return hints.decimalMark();
    }

    /** Returns the list if it can be sold: it has no mistake and no open question, and it reflects every choice. */
    Optional<LotList> list() {
        return isReading() ? Optional.empty() : Optional.ofNullable(result.list());
    }

    /** Returns how the file was read, even if it has mistakes. */
    Reading reading() {
        if (result.failure() != null) {
            return result.failure().reading();
        }
        return result.list() == null ? Reading.NONE : result.list().reading();
    }

    /** Returns the question of the reader if two readings are close. */
    Optional<String> question() {
        return Optional.ofNullable(result.failure())
                .filter(LotsFileException::isQuestion)
                .map(failure -> withShortName(failure.question()) + ".");
    }

    /** Returns whether the reader has a question on this topic. */
    boolean asksAbout(ListQuestion.Topic topic) {
        return !isReading() && result.failure() != null && result.failure().topic() == topic;
    }

    /** Returns the letters of the columns that the question is about. */
    List<String> askedLetters() {
        return question().isPresent() ? result.failure().askedLetters() : List.of();
    }

    /** Returns a line for each mistake. */
    List<String> errors() {
        return result.failure() == null || question().isPresent()
                ? List.of()
                : withShortName(result.failure().getMessage())
                        .lines()
                        .map(String::strip)
                        .toList();
    }

    /** Returns the file's name without its folder, or an empty string if there is no file. */
    String fileName() {
        return file == null || file.getFileName() == null ? "" : SystemText.name(file.getFileName());
    }

    private String withShortName(String message) {
        return file == null ? message : message.replace(SystemText.name(file), fileName());
    }

    /** Returns the mistake in a cell or in its whole row, if there is one. */
    Optional<String> mistakeAt(int row, String letter) {
        return Optional.ofNullable(result.failure()).stream()
                .flatMap(failure -> failure.mistakes().stream())
                .filter(mistake -> mistake.row() == row)
                .filter(mistake ->
                        mistake.letter().isEmpty() || mistake.letter().equals(letter))
                .map(mistake -> mistake.text())
                .findFirst();
    }

    /** Returns whether a row of a usable list did not become a lot. */
    boolean isLeftOut(int row) {
        return result.list() != null && result.list().lots().stream().noneMatch(lot -> lot.row() == row);
    }

    /** Returns what was left out or assumed. */
    List<String> notes() {
        if (list().isEmpty()) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        List<String> sheets = reading().sheets().stream()
                .filter(sheet -> !sheet.equals(reading().sheet()))
                .toList();
        List<String> columns = reading().columns().stream()
                .filter(column -> column.meaning() == Meaning.IGNORE)
                .map(Reading.Column::label)
                .toList();
        if (!sheets.isEmpty()) {
            notes.add("Sheets left out: " + String.join(", ", sheets));
        }
        if (!columns.isEmpty()) {
            notes.add("Columns left out: " + String.join(", ", columns));
        }
        notes.addAll(result.list().notes());
        // The words that may be garbled come first, because further notes have to be scrolled into view.
        reading().decoding().note().filter(notes::remove).ifPresent(note -> notes.add(0, note));
        return notes;
    }
}
