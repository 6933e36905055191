package org.gavel.desktop.screens.auctions;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.bidform.BiddingStyles;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.hosting.BiddingStart;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.BidSender;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.desktop.screens.sale.lots.LotDetail;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.desktop.ui.SaleStep;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;

/** The Auctions screen: the board, one auction in detail, the start form, and the docked bid ticket. */
public final class AuctionsScreen implements Screen {
    private static final String STALE = "stale-screen";
    
    private final RingBidPanel panel = new RingBidPanel(this::sender, this::showSale, this::select);
    private Desk desk;
    private BoardModel model;
    private OwnAuctions own;
    private Board board;
    private EventSaleList saleList;
    private LotDetail detail;
    private BidSender bidding;
    private StartController starting;
    private OpenSale openSale;
    private LedgerModel ledger;
    private VBox root;
    private AuctionHouse house;
    private Uid me;
    private boolean named;
    private String selected = "";
    private boolean inFront;
    private BidNotifier notifier;

    /** Returns the card that the Cluster screen shows beside the ring. */
    public BidPanel bidPanel() {
        return panel;
    }

    /** Returns what an event's other screens may ask of this one. */
    public SaleControls saleControls() {
        return new EventSales();
    }

    @Override
    public ScreenId id() {
        return ScreenId.AUCTIONS;
    }

    @Override
    public Parent build(Desk window) {
        desk = window;
        starting = new StartController(desk, this::select, () -> starting(false));
        openSale = new OpenSale(desk, this::refresh);
        notifier = new BidNotifier(desk, this::showNews, this::isOnScreen);
        starting.form().many().setOnAction(event -> {
            starting(false);
            openSale.prepare();
        });
        own = savedAuctions();
        learnAnew();
        detail = new LotDetail(desk, "auction", sender(desk));
        board = new Board(desk, detail, new Board.Actions(this::select, this::refresh, () -> starting(true), openSale::prepare,
            () -> openSale.open(selected), () -> BidsExport.ask(desk, model)));
        saleList = new EventSaleList(desk, saleControls(), () -> BidsExport.ask(desk, model));
        openSale.opensFrom(board.listArea(), () -> selected);
        if (!desk.readOnly()) {
            openSale.acceptLists(board.dropArea());
            openSale.acceptLists(saleList);
        }
        starting.form().root().setMinHeight(VBox.USE_PREF_SIZE);
        root = new VBox(board);
        root.getStyleClass().addAll("auctions", "bidding");
        root.getStylesheets().add(BiddingStyles.stylesheet());
        desk.selectedAuction().addListener((property, was, now) -> {
            if (!now.isEmpty() && !now.equals(selected)) {
                select(now);
                openSale.open(openSale.isSale(now) ? now : "");
            }
        });
        refresh();
        return root;
    }

    /** Returns the sender of the board's bids. The card beside the ring may be built before this screen. */
    private BidSender sender(Desk window) {
        if (bidding == null) {
            bidding = new BidSender(window, id -> model.sale(id), this::refresh);
        }
        return bidding;
    }

    /** Another feed, or another person: what is known of the auctions, and of one's own part in them, is not theirs. */
    private void learnAnew() {
        house = desk.house();
        me = desk.settings().bidder();
        model = new BoardModel(me.toString(), desk.settings().name(), house::watch);
        ledger = new LedgerModel(desk::house, desk.ui(), () -> { });
        model.cancelled(id -> ledger.ledger().isCancelled(id));
        model.rememberIn(own);
        panel.begin(model, starting);
        starting.begin(model);
        openSale.begin(model);
    }

    // ---------------------------------------------------------------- ticks

    @Override
    public void onTick(Tick tick) {
        if (tick.reset() || house != desk.house() || !me.equals(desk.settings().bidder())) {
            selected = tick.reset() ? "" : selected;
            own = tick.reset() ? savedAuctions() : own;
            // A first bid that waits for the user's name must survive the change of ID that the name brings.
            if (tick.reset() || named && !me.equals(desk.settings().bidder())) {
                bidding.forget();
            }
            learnAnew();
            if (tick.reset()) {
                openSale.forget();
                starting.forget();
            }
        }
        named = !desk.settings().name().isEmpty();
        if (model.sales().values().stream().anyMatch(SaleModel::isOver)) {
            ledger.poll(tick.view().nowMs()); // A sale that is cancelled ends, and only the ledger says why.
        }
        model.tick(tick.view());
        saveAuctions();
        bidding.settle();
        openSale.tick();
        notifier.update(model);
        List<BoardLine> lines = model.lines();
        if (!lines.equals(desk.board().get())) {
            desk.board().set(lines);
        }
        if (inFront) {
            refresh();
        } else {
            refreshBid();
        }
    }

    /** A simulation repeats its auctions' IDs and groups, so it neither reads nor changes what is saved. */
    private OwnAuctions savedAuctions() {
        return new OwnAuctions(desk.feed().mode() == FeedMode.LIVE ? desk.preferences().get() : Preferences.defaults());
    }

    private void saveAuctions() {
        Preferences preferences = desk.preferences().get();
        if (desk.feed().mode() == FeedMode.LIVE && !own.marks().equals(preferences.auctions())) {
            desk.preferences().set(preferences.withAuctions(own.marks()));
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
        if (isSaleInFront()) {
            openSale.page().focus();
        } else if (saleList.getParent() != null) {
            saleList.requestFocus();
        } else {
            board.focus();
        }
    }

    private boolean isSaleInFront() {
        return root.getChildren().contains(openSale.page());
    }

    /** Updates the selection and the bid, which the card beside the ring shows too. */
    private void refreshBid() {
        // Until the user chooses one, a running auction replaces an ended one in which the user took no part.
        boolean replaceable = selected.isEmpty() || desk.selectedAuction().get().isEmpty()
            && model.row(selected).filter(row -> !row.isOver() || row.mine() != Mine.NOTHING).isEmpty();
        if (replaceable && !model.rows().isEmpty() && (model.row(selected).isEmpty() || !model.rows().get(0).isOver())) {
            selected = model.rows().get(0).auctionId();
        }
        if (model.row(selected).isPresent()) {
            BoardEntry entry = model.entry(selected);
            bidding.choose(entry.sale(), "", entry.row().title(), AuctionViews.standing(entry, desk.readOnly(), desk.view().get()));
        } else {
            bidding.chooseNothing();
        }
        panel.show(selected);
    }

    private void refresh() {
        ClusterView view = desk.view().get();
        refreshBid();
        AuctionRow row = model.row(selected).orElse(null);
        openSale.show();
        boolean wasEmpty = !board.isFilled();
        boolean replaced = arrange();
        if (saleList.getParent() != null) {
            ledger.poll(view.nowMs());
            saleList.show(ledger);
        } else {
            board.show(model, selected, starting.isOpen());
        }
        if (view.isStale() != root.getStyleClass().contains(STALE)) {
            root.getStyleClass().setAll(view.isStale() ? List.of("auctions", "bidding", STALE) : List.of("auctions", "bidding"));
        }
        starting.show();
        boolean isSale = openSale.isSale(selected);
        // The panel of a sale that cannot be reached is about its quorum. An event has a banner for that.
        boolean unreachable = row != null && row.sale() && !isSale && desk.event().isPresent();
        Visibility.show(!starting.isOpen() && row != null && !unreachable, detail);
        if (row != null) {
            board.showDetail(model.entry(selected), isSale, own.wasStartedHere(model.sale(selected)));
        }
        if (inFront && (replaced || wasEmpty && board.isFilled() && !starting.isOpen())) {
            focus(); // The control that had the focus is gone, and the next one would be the search field.
        }
    }

    /** Only what is seen is part of the window: all else would be styled and laid out, too. True if something else has taken the place of the board. */
    private boolean arrange() {
        Node startForm = starting.form().root();
        if (starting.isOpen() != root.getChildren().contains(startForm)) {
            if (starting.isOpen()) {
                root.getChildren().add(0, startForm);
            } else {
                root.getChildren().remove(startForm);
            }
        }
        boolean onlySales = desk.event().isPresent() && !model.rows().isEmpty() && model.rows().stream().allMatch(AuctionRow::sale);
        Node main = starting.isOpen() ? board : openSale.instead().orElse(onlySales ? saleList : board);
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
        if (now && desk.event().isPresent()) {
            openSale.prepare();
            return;
        }
        // The keyboard goes on before its place is hidden, or the window would look for another one.
        if (now) {
            starting.open();
            arrange();
            starting.form().focus();
        } else {
            starting.close();
            board.focus();
        }
        refresh();
    }

    /** Shows the auction or the lot of a notification. In an auction it fills in the minimum, which only the user can send. */
    private void showNews(SaleNotification news) {
        if (model.sales().containsKey(news.saleId())) {
            showSale(news.saleId());
            openSale.page().showLot(news.lot());
            return;
        }
        desk.open(ScreenId.AUCTIONS);
        select(news.saleId());
        bidding.model().fillMinimum();
        bidding.model().endHold();
        refresh();
        detail.focusBid();
    }

    /** The clerk's tab shows the news of its sale, and the card beside the ring shows that the user is outbid. */
    private boolean isOnScreen(SaleNotification news) {
        SaleModel sale = model.sales().get(news.saleId());
        return sale == null ? news.outbid() && panel.isShowing(news.saleId()) : sale.isClerk() && openSale.page().isShowingClerk();
    }

    private void showSale(String saleId) {
        desk.open(ScreenId.AUCTIONS);
        openSale.open(saleId);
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
        if (event.getCode() == KeyCode.B && !desk.readOnly() && saleList.getParent() == null) {
            if (starting.isOpen()) {
                starting(false);
            }
            detail.focusBid();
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
            board.focusSearch();
        }
    }

    private final class EventSales implements SaleControls {
        @Override
        public List<SaleSummary> sales() {
            Map<String, SaleInfo> details = new HashMap<>();
            model.sales().forEach((id, sale) -> details.put(id, sale.infoAt(desk.view().get().nowMs())));
            return SaleSummary.of(desk.view().get().market(), details, desk.event().map(EventStatus::bidding).orElse(BiddingState.OPEN)).stream()
                    .filter(sale -> !model.isCancelled(sale.id())).toList();
        }

        @Override
        public void add() {
            desk.newAuction();
        }

        @Override
        public void add(Path list) {
            desk.open(ScreenId.AUCTIONS);
            openSale.prepare(list);
        }

        @Override
        public void showLots(String saleId) {
            openSale.page().openLotsTab();
            showSale(saleId);
        }

        @Override
        public void showClerk(String saleId) {
            openSale.page().openClerkTab();
            showSale(saleId);
        }

        @Override
        public void take(SaleStep step, String saleId) {
            SaleModel sale = model.sales().get(saleId);
            if (sale == null) {
                showSale(saleId);
                return;
            }
            if (step == SaleStep.START) {
                new BiddingStart(desk, sale.info()).ask(this);
                return;
            }
            if (step != SaleStep.END) {
                showSale(saleId);
            }
            openSale.page().take(step, sale);
        }

        @Override
        public void setClosingTime(String saleId) {
            Optional.ofNullable(model.sales().get(saleId)).ifPresent(openSale.page()::setClosingTime);
        }

        @Override
        public void addPictures(String saleId, List<Path> paths) {
            Optional.ofNullable(model.sales().get(saleId)).ifPresent(sale -> openSale.page().loadPictures(sale, paths));
        }

        @Override
        public void toggleProjector() {
            if (inFront && present()) {
                return;
            }
            // Of two open sales the room follows the one that is called from the stage.
            sales().stream()
                    .filter(sale -> sale.details().isPresent())
                    .min(Comparator.comparing(SaleSummary::state).thenComparing(sale -> sale.details().get().way() == SaleWay.SILENT))
                    .ifPresent(sale -> openSale.page().toggleProjector(model.sales().get(sale.id())));
        }
    }
}
