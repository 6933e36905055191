package org.gavel.desktop.screens.timeline;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.collections.ObservableList;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.model.election.Election;

/** Fills the list below the diagram, and keeps its selection while lines come and go. */
final class EventLog {
    /** A line that is scrolled to has this many lines above it. */
    private static final int CONTEXT_LINES = 1;

    private final ListView<TimelineEntry> list;
    private final Wording wording;
    private boolean changing;
    private int wordingVersion;

    /** Takes over a list. {@code onSelect} is called only for the user's selections, with null for none. */
    EventLog(
            ListView<TimelineEntry> list,
            Wording wording,
            Consumer<TimelineEntry> onSelect,
            Consumer<Election> onReplay) {
        this.list = list;
        this.wording = wording;
        list.setCellFactory(view -> new EventCell(wording));
        list.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        list.getSelectionModel().selectedItemProperty().addListener((property, before, entry) -> {
            if (!changing) {
                onSelect.accept(entry);
            }
        });
        Runnable replay = () -> Optional.ofNullable(list.getSelectionModel().getSelectedItem())
                .map(TimelineEntry::election)
                .ifPresent(onReplay);
        list.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.isShortcutDown() && event.getCode() == KeyCode.C) {
                copy();
                event.consume();
            } else if (event.getCode() == KeyCode.ENTER) {
                replay.run();
            }
        });
        list.setOnMouseClicked(event -> {
            if (event.getClickCount() == 2) {
                replay.run();
            }
        });
    }

    /**
     * Replaces only the lines that differ, because a list that is filled again forgets its selection.
     *
     * @param followed the newest line that passes this test is scrolled to the bottom, if there is one
     */
    void show(List<TimelineEntry> lines, Predicate<TimelineEntry> followed) {
        ObservableList<TimelineEntry> rows = list.getItems();
        List<TimelineEntry> selected = List.copyOf(list.getSelectionModel().getSelectedItems());
        changing = true;
        rows.remove(0, lines.isEmpty() ? 0 : Math.max(0, indexOf(lines.get(0))));
        int same = 0;
        while (same < rows.size() && same < lines.size() && rows.get(same).equals(lines.get(same))) {
            same++;
        }
        rows.remove(same, rows.size());
        rows.addAll(lines.subList(same, lines.size()));
        if (!selected.equals(list.getSelectionModel().getSelectedItems())) {
            list.getSelectionModel().clearSelection();
            selected.stream()
                    .mapToInt(this::indexOf)
                    .filter(index -> index >= 0)
                    .forEach(list.getSelectionModel()::select);
        }
        changing = false;
        // Names and currencies may have arrived after the lines that mention them.
        if (wording.version() != wordingVersion) {
            wordingVersion = wording.version();
            list.refresh();
        }
        for (int i = rows.size() - 1; i >= 0; i--) {
            if (followed.test(rows.get(i))) {
                int inView = Math.max(1, (int) (list.getHeight() / list.getFixedCellSize()));
                list.scrollTo(Math.max(0, i - inView + 1));
                return;
            }
        }
    }

    /** Selects an entry and scrolls to it, or clears the selection if it is null or not in the list. */
    void select(TimelineEntry entry) {
        int index = entry == null ? -1 : indexOf(entry);
        changing = true;
        list.getSelectionModel().clearSelection();
        if (index >= 0) {
            list.getSelectionModel().select(index);
            list.scrollTo(Math.max(0, index - CONTEXT_LINES));
        }
        changing = false;
    }

    private int indexOf(TimelineEntry entry) {
        List<TimelineEntry> rows = list.getItems();
        return IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).number() == entry.number())
                .findFirst()
                .orElse(-1);
    }

    /** Copies the selected lines, or all lines if none is selected. */
    void copy() {
        List<TimelineEntry> selected = list.getSelectionModel().getSelectedItems();
        String text = (selected.isEmpty() ? list.getItems() : selected)
                .stream().map(entry -> wording.line(entry) + "\n").collect(Collectors.joining());
        Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
    }
}
