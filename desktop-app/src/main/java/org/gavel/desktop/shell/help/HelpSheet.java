package org.gavel.desktop.shell.help;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.checkout.CheckoutKey;
import org.gavel.desktop.screens.sale.clerk.ClerkKey;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.KeyNames;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.glossary.GlossarySheet;

/** The list of keyboard shortcuts, which F1 and the question mark open. */
public final class HelpSheet {
    private record Key(String keys, String action) {}

    private record Section(String title, Key... keys) {}

    private static final List<Section> LEFT = List.of(
            new Section(
                    "Ring",
                    new Key("← → ↑ ↓", "Select a node, a row or an event"),
                    new Key("Enter", "Inspect the node"),
                    new Key("K", "Kill the node, after a question"),
                    new Key("R", "Restart a node on this computer"),
                    new Key("Space", "Freeze the node for a while"),
                    new Key("G", "Go to the guide"),
                    new Key("Esc", "Close the inspector, or end a replay")),
            new Section(
                    "Stories",
                    new Key("E", "Replay the last election"),
                    new Key("P / S", "Play or pause / skip to the end"),
                    new Key(". / ,", "Next step / previous step")),
            new Section(
                    "Auctions",
                    new Key("N", "Start a new auction"),
                    new Key("Enter", "Open the selected auction"),
                    new Key("B", "Go to the amount of your bid"),
                    new Key("Ctrl+Enter", "Send the bid; Enter alone does nothing"),
                    new Key("S", "Notify me when this lot comes up")));
    private static final List<Section> RIGHT = List.of(
            new Section(
                    "Everywhere",
                    new Key("Ctrl+1 … 5", "Cluster, Auctions, Timeline, Charts, Preferences"),
                    new Key("Ctrl+6 … 9", "Learn, Checkout, Overview, Guests"),
                    new Key("Ctrl+F", "Filter the auctions or the events"),
                    new Key("Ctrl+C", "Copy the selected events"),
                    new Key("Ctrl+ + - 0", "Change or reset the font size"),
                    new Key("F1 or ?", "Show this list"),
                    new Key("Shift+F1", "Explain the underlined terms"),
                    new Key("Ctrl+Q", "Close the window")),
            new Section(
                    "Timeline",
                    new Key("Page ↓ ↑", "Next or previous bid or election"),
                    new Key("Enter", "Replay the selected story"),
                    new Key("+ - / End", "Zoom / follow new events")),
            new Section(
                    "Presenting",
                    new Key("F11", "Full screen; in a sale, projector view"),
                    new Key("F5", "Full screen, then pause or play"),
                    new Key("Page ↓ ↑", "Next or previous step or screen"),
                    new Key("B or .", "Black out the full screen"),
                    new Key("Esc", "Leave the full screen")));

    private static final List<Section> EVENT_LEFT = List.of(
            new Section(
                    "Overview",
                    new Key("N", "Add a sale"),
                    new Key("P", "Print cards"),
                    new Key("S", "Start bidding"),
                    new Key("R", "Resume the event")),
            new Section(
                    "Lots and guests",
                    new Key("A / F2", "Add a lot / edit the selected lot"),
                    new Key("N", "Add a guest, on Guests")),
            new Section(
                    "Clerk",
                    Stream.concat(
                                    Stream.of(new Key("17 130 Enter", "Paddle 17 bids 130")),
                                    Stream.of(ClerkKey.values())
                                            .map(key -> new Key(String.valueOf(key.letter()), key.title())))
                            .toArray(Key[]::new)));
    private static final List<Section> EVENT_RIGHT = List.of(
            new Section(
                    "Everywhere",
                    new Key(
                            Stream.of(ScreenId.OVERVIEW, ScreenId.AUCTIONS, ScreenId.GUESTS, ScreenId.CHECKOUT)
                                    .map(screen -> String.valueOf(screen.ordinal() + 1))
                                    .collect(Collectors.joining(" ", "Ctrl+", "")),
                            "Overview, Sales, Guests, Checkout"),
                    new Key("Ctrl+F", "Search"),
                    new Key("F11", "Projector view, from Overview or a sale"),
                    new Key("Ctrl+ + - 0", "Change or reset the font size"),
                    new Key("Ctrl+Q", "Close the window, but not the event")),
            new Section(
                    "Checkout",
                    Stream.of(CheckoutKey.values())
                            .map(key -> new Key(key.keyName(), key.title().replace("…", "")))
                            .toArray(Key[]::new)));

    /** This width gives every shortcut a single line. */
    private static final double WIDTH_EM = 54;

    private static final double HALF_PERCENT = 50;

    private HelpSheet() {}

    /** Opens the list above the current screen. An event has the lab's keys only in its technical view. */
    public static void show(Desk desk, ScreenId front) {
        boolean forStaff = desk.event().isPresent() && !front.isTechnical();
        GridPane columns = new GridPane();
        columns.getStyleClass().add("help-columns");
        ColumnConstraints half = new ColumnConstraints();
        half.setPercentWidth(HALF_PERCENT);
        columns.getColumnConstraints().addAll(half, half);
        Label note = Labels.of("Single-letter shortcuts are off while you type.", "caption", "help-note");
        columns.addRow(0, new VBox(column(forStaff ? EVENT_LEFT : LEFT), note), column(forStaff ? EVENT_RIGHT : RIGHT));
        Overlay sheet = new Overlay(Ids.HELP_SHEET, "Keyboard shortcuts", columns, WIDTH_EM);
        if (!forStaff) {
            sheet.addButton("Glossary", () -> GlossarySheet.show(desk));
        }
        sheet.setInitialFocus(sheet.addButton("Close", () -> {}));
        desk.overlays().show(sheet);
    }

    private static Node column(List<Section> sections) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("help-grid");
        for (Section section : sections) {
            grid.add(Labels.of(section.title(), "strong", "help-section"), 0, grid.getRowCount(), 2, 1);
            for (Key key : section.keys()) {
                Label keys = Labels.untruncated(KeyNames.in(key.keys()), "key-cap");
                GridPane.setValignment(keys, VPos.TOP);
                grid.addRow(grid.getRowCount(), keys, Labels.wrapping(key.action(), "small"));
            }
        }
        return grid;
    }
}
