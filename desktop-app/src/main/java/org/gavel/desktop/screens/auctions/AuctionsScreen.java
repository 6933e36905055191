package org.gavel.desktop.screens.auctions;

import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.KeyNames;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.identity.Uid;

/** The Auctions screen: the board, one auction in detail, the start form, and the docked bid ticket. */
public final class AuctionsScreen implements Screen {
    private static final String STALE = "stale-screen";
    private static final double DESK_SHARE = 0.4;
    private static final double CHART_FROM_EM = 37;
    private static final double LARGE_FROM_EM = 54;

    private final Label trouble = Labels.of("", "trouble-line");
    private final Button newAuction = new Button("New auction");
    private final TextField filter = new TextField();
    private final ChoiceBox<BoardTable.Choice> choice = new ChoiceBox<>();
    private final HBox bar = new HBox();
    private final Label summary = Labels.of("", "subtle");
    private final Button export = new Button("Export bids…");
    private final HBox foot = new HBox(summary, export);
    private final VBox deskSide = new VBox();
    private Desk desk;
    private AuctionsModel model;
    private BoardTable board;
    private AuctionDetail detail;
    private BidController bidding;
    private StartController starting;
    private OpenSale openSale;
    private EmptyBoard empty;
    private HBox content;
    private VBox root;
    private AuctionHouse house;
    private Uid me;
    private String selected = "";
    private boolean inFront;
    private BidNotifier happenings;

    /** Returns the card that the Cluster screen shows beside the ring. */
    public org.gavel.desktop.ui.BidPanel bidPanel() {
        return new CompactBidCard();
    }

    /** Returns a card for a replay, in which nobody can bid. */
    public static org.gavel.desktop.ui.BidPanel replayPanel() {
        return new CompactBidCard();
    }

    @Override
    public ScreenId id() {
        return ScreenId.AUCTIONS;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        bidding = new BidController(desk, this::refresh);
        starting = new StartController(desk, id -> selected = id, () -> starting(false));
        openSale = new OpenSale(desk, this::refresh);
        happenings = new BidNotifier(desk, this::bidAgain);
        starting.form().many().setOnAction(event -> {
            starting(false);
            openSale.prepare();
        });
        learnAnew();
        board = new BoardTable(this::select);
        openSale.opensFrom(board, () -> selected);
        detail = new AuctionDetail(desk);
        content = new HBox(boardSide(), side());
        content.getStyleClass().add("content");
        content.setMinHeight(0);
        VBox.setVgrow(content, Priority.ALWAYS);
        starting.form().root().setMinHeight(VBox.USE_PREF_SIZE);
        root = new VBox(content);
        desk.letters().addListener((property, was, now) -> board.dress(now.intValue()));
        board.dress(desk.letters().get());
        root.getStyleClass().add("auctions");
        deskSide.prefWidthProperty().bind(root.widthProperty().multiply(DESK_SHARE));
        desk.selectedAuction().addListener((property, was, now) -> {
            if (!now.isEmpty() && !now.equals(selected)) {
                select(now);
                openSale.open(openSale.isSale(now) ? now : "");
            }
        });
        refresh();
        return root;
    }

    /** Another feed, or another person: what is known of the auctions, and of one's own part in them, is not theirs. */
    private void learnAnew() {
        house = desk.house();
        me = desk.settings().bidder();
        model = new AuctionsModel(me.toString(), desk.settings().name(), house::watch);
        bidding.begin(model);
        starting.begin(model);
        openSale.begin(model);
    }

    private VBox boardSide() {
        trouble.setId(Ids.Auctions.TROUBLE);
        trouble.setWrapText(true);
        filter.setId(Ids.Auctions.FILTER);
        filter.setPromptText(KeyNames.in("Filter (Ctrl+F)"));
        filter.setAccessibleText("Filter auctions");
        filter.textProperty().addListener((property, was, now) -> {
            board.filter(now);
            refresh();
        });
        HBox.setHgrow(filter, Priority.ALWAYS);
        choice.setId(Ids.Auctions.CHOICE);
        choice.setAccessibleText("Auctions to show");
        choice.getItems().setAll(BoardTable.Choice.values());
        choice.setValue(BoardTable.Choice.ALL);
        choice.setMinWidth(HBox.USE_PREF_SIZE);
        choice.valueProperty().addListener((property, was, now) -> {
            board.choose(now);
            refresh();
        });
        newAuction.setId(Ids.Auctions.NEW);
        newAuction.getStyleClass().add("accent");
        newAuction.setMinWidth(HBox.USE_PREF_SIZE);
        newAuction.setOnAction(event -> starting(true));
        bar.getChildren().addAll(filter, choice);
        bar.getStyleClass().add("row");
        empty = new EmptyBoard(desk, () -> starting(true), openSale::prepare);
        StackPane boardArea = new StackPane(board, empty);
        if (!desk.readOnly()) {
            bar.getChildren().add(newAuction);
            openSale.acceptLists(boardArea);
        }
        boardArea.setMinHeight(0);
        VBox.setVgrow(boardArea, Priority.ALWAYS);
        VBox side = new VBox(bar, trouble, boardArea, foot());
        side.getStyleClass().add("board-side");
        HBox.setHgrow(side, Priority.ALWAYS);
        return side;
    }

    private HBox foot() {
        summary.setId(Ids.Auctions.SUMMARY);
        summary.setMaxWidth(Double.MAX_VALUE);
        summary.setMinWidth(0);
        HBox.setHgrow(summary, Priority.ALWAYS);
        export.setId(Ids.Auctions.EXPORT_BIDS);
        export.setMinWidth(HBox.USE_PREF_SIZE);
        export.setAccessibleText("Export the bids of all auctions for a spreadsheet");
        export.setOnAction(event -> BidsExport.ask(desk, model));
        foot.setAlignment(Pos.CENTER_LEFT);
        foot.getStyleClass().add("row");
        return foot;
    }

    private VBox side() {
        // What has less room than it needs is scrolled: the ticket below it, and the window's last line, stay in sight.
        ScrollPane room = new ScrollPane(detail);
        room.getStyleClass().add("room");
        room.setFitToWidth(true);
        room.setFitToHeight(true);
        room.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        room.setMinSize(0, 0);
        // By the whole side's height: the ticket's changes with its words.
        deskSide.heightProperty().addListener((property, was, now) -> {
            double em = now.doubleValue() / desk.letters().get();
            detail.room(em >= CHART_FROM_EM, em >= LARGE_FROM_EM);
        });
        VBox.setVgrow(room, Priority.ALWAYS);
        deskSide.getStyleClass().add("desk-side");
        deskSide.getChildren().setAll(room, openSale.card());
        if (!desk.readOnly()) {
            bidding.form().setMinHeight(VBox.USE_PREF_SIZE);
            deskSide.getChildren().add(bidding.form());
        }
        return deskSide;
    }

    // ---------------------------------------------------------------- ticks

    @Override
    public void onTick(Tick tick) {
        if (tick.reset() || house != desk.house() || !me.equals(desk.settings().bidder())) {
            selected = tick.reset() ? "" : selected;
            learnAnew();
            if (tick.reset()) {
                openSale.forget();
            }
        }
        model.tick(tick.view());
        bidding.tick();
        openSale.tick();
        happenings.update(model);
        List<BoardLine> lines = model.lines(tick.view().isStale());
        if (!lines.equals(desk.board().get())) {
            desk.board().set(lines);
        }
        if (inFront) {
            refresh();
        }
    }

    @Override
    public boolean prepare() {
        if (openSale.isOpen()) {
            refresh();
        }
        return openSale.isOpen();
    }

    @Override
    public void shown() {
        inFront = true;
        refresh();
        focus();
    }

    @Override
    public void hidden() {
        inFront = false;
    }

    private void focus() {
        // Not the filter: while somebody types, single keys mean letters.
        if (isSaleInFront()) {
            openSale.page().focus();
        } else {
            (board.isVisible() ? board : empty.button() != null ? empty.button() : root).requestFocus();
        }
    }

    private boolean isSaleInFront() {
        return root.getChildren().contains(openSale.page());
    }

    private void refresh() {
        ClusterView view = desk.view().get();
        List<AuctionRow> rows = model.rows();
        if (selected.isEmpty() && !rows.isEmpty()) {
            selected = rows.get(0).auctionId();
        }
        AuctionRow row = model.row(selected).orElse(null);
        openSale.show(selected);
        if (arrange() && inFront) {
            focus();
        }
        board.show(rows, selected);
        boolean isFirst = !rows.isEmpty() && !board.isVisible();
        empty.setVisible(rows.isEmpty());
        // Where there is nothing to filter and nothing to bid on, one button is enough.
        Visibility.show(!rows.isEmpty(), bar, foot);
        summary.setText(model.summary());
        export.setDisable(rows.stream().allMatch(each -> each.bids() == 0));
        board.setVisible(!rows.isEmpty());
        empty.show(view, starting.isOpen());
        String why = view.connection() == ClusterView.Connection.LOST ? "Connection lost. Showing the last known state."
            : view.connection() == ClusterView.Connection.HEARD && !view.market().trouble().isEmpty() ? "The manager is not responding. This list may be a few seconds old." : "";
        trouble.setText(why);
        Visibility.show(!why.isEmpty(), trouble);
        if (view.isStale() != root.getStyleClass().contains(STALE)) {
            root.getStyleClass().setAll(view.isStale() ? List.of("auctions", STALE) : List.of("auctions"));
        }
        starting.show(view);
        newAuction.setDisable(starting.isOpen() || view.isStale());
        Visibility.show(!starting.isOpen() && row != null, deskSide);
        boolean isSale = openSale.isSale(selected);
        deskSide.getChildren().forEach(part -> Visibility.show(isSale == (part == openSale.card()), part));
        if (row != null && !isSale) {
            detail.show(row, model.book(selected), model.notice(selected), view.nowMs());
            bidding.show(row, view);
        }
        if (isFirst && inFront && !starting.isOpen()) {
            focus(); // what had the keyboard is gone, and the next place to type would be the filter
        }
    }

    /** Only what is seen is part of the window: all else would be styled and laid out, too. True if something else has taken the place of the board. */
    private boolean arrange() {
        Node form = starting.form().root();
        if (starting.isOpen() != root.getChildren().contains(form)) {
            if (starting.isOpen()) {
                root.getChildren().add(0, form);
            } else {
                root.getChildren().remove(form);
            }
        }
        Node main = starting.isOpen() ? content : openSale.instead().orElse(content);
        int last = root.getChildren().size() - 1;
        boolean other = root.getChildren().get(last) != main;
        if (other) {
            root.getChildren().set(last, main);
        }
        return other;
    }

    private void select(String auctionId) {
        selected = auctionId;
        starting.close();
        desk.selectedAuction().set(auctionId);
        refresh();
    }

    // ---------------------------------------------------------------- what the person does

    private void starting(boolean now) {
        if (now && (desk.readOnly() || desk.feed().mode() == FeedMode.REPLAY)) {
            return;
        }
        // The keyboard goes on before its place is hidden, or the window would look for another one.
        if (now) {
            starting.open();
            arrange();
            starting.form().focus();
        } else {
            starting.close();
            board.requestFocus();
        }
        refresh();
    }

    private void bidAgain(String auctionId) {
        desk.open(ScreenId.AUCTIONS);
        select(auctionId);
        bidding.bidAgain(auctionId);
    }

    // ---------------------------------------------------------------- keys

    @Override
    public boolean onKey(KeyEvent event) {
        if (isSaleInFront() && openSale.page().onKey(event)) {
            return true;
        }
        if (event.getCode() == KeyCode.N) {
            starting(true);
            return true;
        }
        if (event.getCode() == KeyCode.B && !desk.readOnly()) {
            if (starting.isOpen()) {
                starting(false);
            }
            bidding.form().focusAmount();
            return true;
        }
        return false;
    }

    @Override
    public void begin() {
        starting(true);
    }

    @Override
    public boolean present() {
        if (isSaleInFront()) {
            openSale.page().toggleProjector();
        }
        return isSaleInFront();
    }

    @Override
    public void close() {
        openSale.page().close();
    }

    @Override
    public void focusFilter() {
        if (isSaleInFront()) {
            openSale.page().focusSearch();
        } else {
            filter.requestFocus();
        }
    }
}
