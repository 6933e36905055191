package org.gavel.desktop.screens.sale.page;

import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.preferences.StoredLines;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleTab;
import org.gavel.desktop.screens.sale.clerk.ClerkDialogs;
import org.gavel.desktop.screens.sale.clerk.ClerkPane;
import org.gavel.desktop.screens.sale.lists.ListReader;
import org.gavel.desktop.screens.sale.lots.LotsPane;
import org.gavel.desktop.screens.sale.projector.ProjectorWindow;
import org.gavel.desktop.screens.sale.results.ResultsPane;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.SaleStep;
import org.gavel.desktop.ui.SegmentedRow;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows a sale in place of the board: its title, the user's totals and its tabs. */
public final class SalePage extends VBox {
    /** The tabs, in the order of their buttons. */
    enum Tab {
        LOTS("Lots"),
        CLERK("Clerk"),
        RESULTS("Results");

        private final String title;

        Tab(String title) {
            this.title = title;
        }
    }

    /**
     * The refresh interval when only the clocks change. They show whole seconds, so a quarter of a second is enough.
     */
    private static final long CLOCK_MS = 250;

    private final Desk desk;
    private final Label title = Labels.shortenable("", "headline");
    private final Label state = Labels.untruncated("");
    private final Label mine = Labels.wrapping("", "subtle");
    private final Label delayMessage = Labels.of("", "trouble-line");
    private final Pictures pictures;
    /** The models whose marks have been restored from the preferences. */
    private final Set<SaleModel> restored = Collections.newSetFromMap(new WeakHashMap<>());

    private final ProjectorWindow projector;
    private final GuestNames guests;
    private final LotsPane lots;
    private final Button back = new Button("Auctions", new FontIcon(Feather.CHEVRON_LEFT));
    private SaleMenu menu;
    private final Map<Tab, SaleTab> tabs = new EnumMap<>(Tab.class);
    private final Map<Tab, ToggleButton> buttons = new EnumMap<>(Tab.class);
    private final StackPane area = new StackPane();
    private Tab selectedTab = Tab.LOTS;

    private SaleModel sale;
    private long shownVersion;
    private long shownSlot;

    /**
     * @param onBack called when the user returns to the list of auctions
     * @param sales finds a sale's model by its ID, or returns null
     */
    public SalePage(Desk desk, Runnable onBack, Function<String, SaleModel> sales) {
        super();
        this.desk = desk;
        setId(Ids.Sale.PAGE);
        getStyleClass().add("sale-page");
        guests = new GuestNames(desk);
        pictures = new Pictures(new PublishedPhotos(desk)::of);
        lots = new LotsPane(desk, pictures, sales);
        projector = new ProjectorWindow(desk, pictures);
        tabs.put(Tab.LOTS, lots);
        tabs.put(Tab.CLERK, new ClerkPane(desk, this::toggleProjector, step -> take(step, sale)));
        tabs.put(Tab.RESULTS, new ResultsPane(desk));
        VBox.setVgrow(this, Priority.ALWAYS);
        VBox.setVgrow(area, Priority.ALWAYS);
        area.setMinHeight(0);
        delayMessage.setWrapText(true);
        getChildren().addAll(head(onBack), mine, delayMessage, area);
        open(Tab.LOTS);
        String folder = desk.preferences().get().pictures();
        if (!folder.isEmpty()) {
            pictures.from(
                    Path.of(folder), desk.background(), desk.ui()); // If the folder is gone, no pictures are shown.
        }
    }

    private HBox head(Runnable onBack) {
        back.setId(Ids.Sale.BACK);
        back.setMinWidth(USE_PREF_SIZE);
        back.setOnAction(event -> onBack.run());
        title.setId(Ids.Sale.TITLE);
        title.setMinWidth(0);
        mine.setId(Ids.Sale.MINE);
        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
        HBox head = new HBox(back, title, state);
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("row");
        SegmentedRow segments = new SegmentedRow();
        tabs.keySet().forEach(tab -> {
            ToggleButton button = new ToggleButton(tab.title);
            button.setId(Ids.Sale.part(tab.name().toLowerCase(Locale.ROOT)));
            button.setMinWidth(USE_PREF_SIZE);
            button.setOnAction(event -> {
                open(tab);
                focus();
            });
            buttons.put(tab, button);
            segments.getButtons().add(button);
        });
        menu = new SaleMenu(desk, pictures, () -> sale, this::toggleProjector);
        head.getChildren().addAll(segments, menu);
        ListReader.accept(this, this::updateLots);
        return head;
    }

    private void open(Tab tab) {
        selectedTab = tab;
        buttons.get(tab).setSelected(true);
        area.getChildren().setAll(tabs.get(tab).node());
        refresh();
    }

    /** Updates the sale from a lot list that was dropped. */
    public void updateLots(Path list) {
        menu.updateLots(list);
    }

    /** Publishes the pictures of any sale, from one folder or from picture files that lie in the same folder. */
    public void loadPictures(SaleModel of, List<Path> paths) {
        new PictureLoader(desk, pictures, of).load(paths);
    }

    /** Asks for the closing time of any silent sale. */
    public void setClosingTime(SaleModel of) {
        new ClerkDialogs(desk, () -> of).setClosingTime();
    }

    /** Shows the tab or the dialog for a step. Only a sale that is to end need not be on show. */
    public void take(SaleStep step, SaleModel of) {
        if (step == SaleStep.END) {
            new ClerkDialogs(desk, () -> of).end();
            return;
        }
        open(
                switch (step) {
                    case RESULTS -> Tab.RESULTS;
                    case ADD_LOT -> Tab.LOTS;
                    default -> of.isClerk() && of.info().way() == SaleWay.LIVE ? Tab.CLERK : Tab.LOTS;
                });
        focus();
        if (step == SaleStep.ADD_LOT) {
            lots.addLot();
        }
    }

    /** Opens the tab with the lots. */
    public void openLotsTab() {
        open(Tab.LOTS);
    }

    /** Opens the clerk's tab. */
    public void openClerkTab() {
        open(Tab.CLERK);
    }

    // ---------------------------------------------------------------- updates

    /** Saves the user's marks and reports late answers, whether or not the page is visible. */
    public void tick(SaleModel model) {
        String sale = model.id() + "/" + model.group();
        String stored = desk.preferences().get().lots();
        if (restored.add(model)) {
            model.restoreMarks(StoredLines.LOT_MARKS.of(stored, sale));
        } else if (!model.marks().equals(StoredLines.LOT_MARKS.of(stored, sale))) {
            desk.preferences()
                    .set(desk.preferences().get().withLots(StoredLines.LOT_MARKS.with(stored, sale, model.marks())));
        }
        projector.show(model);
        lots.settle();
    }

    /** Drops what was typed into the bid forms, because another feed has other sales. */
    public void forget() {
        lots.forget();
    }

    /** Returns whether the clerk's tab is on screen. */
    public boolean isShowingClerk() {
        return selectedTab == Tab.CLERK && getScene() != null;
    }

    /** Shows a lot, or all of the user's lots if the number is empty. */
    public void showLot(String number) {
        open(Tab.LOTS);
        lots.showLot(number);
    }

    /** @param why a sentence on why the sale is held up; empty if it is not */
    public void show(SaleModel now, String why) {
        guests.update(now);
        long slot = desk.view().get().nowMs() / CLOCK_MS;
        if (now == sale && now.version() == shownVersion && slot == shownSlot && why.equals(delayMessage.getText())) {
            return;
        }
        shownVersion = now.version();
        shownSlot = slot;
        sale = now;
        delayMessage.setText(why);
        Visibility.show(!why.isEmpty(), delayMessage);
        refresh();
    }

    private void refresh() {
        if (sale == null) {
            return;
        }
        title.setText(ReadingOrder.leftToRight(sale.info().title()));
        back.setText(desk.event().isPresent() ? "Sales" : "Auctions");
        state.setText(stateText());
        Visibility.show(sale.info().phase() != SalePhase.RUNNING, state);
        state.getStyleClass().setAll("label", "chip", sale.isOver() ? "stale" : "warning");
        String own = sale.ownSummary();
        mine.setText((sale.myPaddle() == 0 ? "" : "You are paddle " + sale.myPaddle() + ". ")
                + (own.isEmpty() ? sale.totals().soldSummary() : own));
        Visibility.show(selectedTab != Tab.RESULTS, mine); // The results have their own total, with corrections.
        tabs.get(selectedTab).show(sale);
    }

    private String stateText() {
        return switch (sale.info().phase()) {
            case PREPARED -> "not started";
            case FINISHED -> "ended";
            case RUNNING, PAUSED -> sale.info().phase().word();
        };
    }

    /** Opens or closes the projector view. */
    public void toggleProjector() {
        toggleProjector(sale);
    }

    /** Opens the projector view for any sale, or closes it. */
    public void toggleProjector(SaleModel of) {
        projector.toggle(of);
    }

    /** Closes the projector view when the app's window closes. */
    public void close() {
        projector.close();
    }

    // ---------------------------------------------------------------- keyboard

    /** Requests the keyboard focus. */
    public void focus() {
        tabs.get(selectedTab).focus();
    }

    /** Handles a key and returns whether it was used. */
    public boolean onKey(KeyEvent event) {
        return (event.getCode() != KeyCode.N || selectedTab == Tab.CLERK)
                && tabs.get(selectedTab).onKey(event);
    }

    /** Moves the focus to the search field, for Ctrl+F. */
    public void focusSearch() {
        open(Tab.LOTS);
        lots.focusSearch();
    }
}
