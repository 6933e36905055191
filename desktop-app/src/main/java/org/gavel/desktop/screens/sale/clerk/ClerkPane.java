package org.gavel.desktop.screens.sale.clerk;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.sale.LotRow;
import org.gavel.desktop.screens.sale.LotText;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleTab;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.SaleStep;
import org.gavel.desktop.ui.StackingRow;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.clerk.ClerkSyntax;
import org.gavel.node.client.ClerkNaming;
import org.gavel.node.client.ClerkRefund;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.text.Plurals;

/**
 * The clerk's view: the current lot, the asking price and one input line for all commands.
 *
 * <p>The focus stays in that line. Digits are paddles and amounts, and a single letter is a command. A rejection
 * appears directly below the line.
 */
public final class ClerkPane extends HBox implements SaleTab {
    /** The high bidder moves below the price if less than this width, in font sizes, is left beside it. */
    private static final double STANDING_EM = 8;

    private static final double LOG_SHARE_MAX = 0.4;

    private static final int UPCOMING_SHOWN = 4;
    private static final String LARGE = "large";
    private static final String SMALL = "little";
    private static final double SMALL_HEIGHT_EM = 30;
    private static final double LARGE_HEIGHT_EM = 44;
    private static final double LARGE_WIDTH_EM = 90;
    private static final double COMMANDS_WIDTH_EM = 60;

    private final Desk desk;
    private final Consumer<SaleStep> onStep;
    private final ClerkController controller;
    private final ClerkQuestionBox question;
    private final Label lot = Labels.wrapping("", "clerk-lot");
    private final Label price = Labels.untruncated("", "clerk-price");
    private final Label highBidder = Labels.wrapping("", "clerk-leader");
    private final Label clock = Labels.untruncated("", "clerk-asked");
    private final Label askingPrice = Labels.untruncated("", "clerk-asked");
    private final TextField line = new TextField();
    private final HBox entry = new HBox();
    private final Label answer = Labels.wrapping("");
    private final Label help = Labels.wrapping("", "subtle");
    private final Map<ClerkKey, Button> keys = new EnumMap<>(ClerkKey.class);
    private final FlowPane keyRow = new FlowPane();
    private final Label whyNoClerk = Labels.wrapping("");
    private final Button becomeClerk = new Button("Become a clerk");
    private final VBox work = new VBox();
    private final VBox nonClerk = new VBox();
    private final Label toCome = Labels.wrapping("");
    private final ListView<String> eventLog = new ListView<>();
    private SaleModel sale;

    /**
     * @param onProjector opens or closes the projector view
     * @param onStep takes the next step when there is no lot to open
     */
    public ClerkPane(Desk desk, Runnable onProjector, Consumer<SaleStep> onStep) {
        super();
        this.onStep = onStep;
        this.desk = desk;
        controller = new ClerkController(
                this::say,
                this::preview,
                desk.ui(),
                desk.clock(),
                () -> desk.view().get().nowMs(),
                this::refresh);
        question = new ClerkQuestionBox(yes -> {
            controller.reply(yes);
            line.clear();
            line.requestFocus();
        });
        getStyleClass().addAll("content", "clerk");
        setMinSize(0, 0);
        work.getStyleClass().addAll("card", "clerk-work");
        HBox.setHgrow(work, Priority.ALWAYS);
        lot.setId(Ids.Sale.CLERK_LOT);
        price.setId(Ids.Sale.CLERK_PRICE);
        answer.setId(Ids.Sale.CLERK_ANSWER);
        highBidder.setMaxWidth(Double.MAX_VALUE);
        HBox standing = new HBox(highBidder, clock);
        standing.setAlignment(Pos.CENTER_LEFT);
        standing.getStyleClass().add("row");
        HBox.setHgrow(standing, Priority.ALWAYS);
        // The width of the names must not decide, or the line below would move with each bid.
        standing.prefWidthProperty().bind(highBidder.fontProperty().map(font -> STANDING_EM * font.getSize()));
        HBox figures = new StackingRow();
        figures.getChildren().addAll(price, standing);
        HBox.setHgrow(highBidder, Priority.ALWAYS);
        figures.setAlignment(Pos.CENTER_LEFT);
        figures.getStyleClass().add("row");
        entry.getChildren().addAll(askingPrice, line());
        entry.setAlignment(Pos.CENTER_LEFT);
        entry.getStyleClass().add("row");
        work.getChildren().addAll(lot, figures, entry, answer, question, keyButtons(onProjector), help);
        VBox side = new VBox(toCome, eventLog);
        side.getStyleClass().addAll("card", "clerk-side");

        eventLog.setId(Ids.Sale.CLERK_SAID);
        eventLog.setCellFactory(list -> new EventCell());
        eventLog.setFocusTraversable(false);
        eventLog.getStyleClass().add("rows");
        eventLog.setAccessibleText("Sale events, newest first");
        VBox.setVgrow(eventLog, Priority.ALWAYS);
        work.setMinWidth(0);
        work.setPrefWidth(0);
        side.maxWidthProperty().bind(widthProperty().multiply(LOG_SHARE_MAX));
        heightProperty().addListener((property, was, now) -> scaleText());
        widthProperty().addListener((property, was, now) -> scaleText());
        nonClerk();
        getChildren()
                .addAll(side, work, nonClerk); // Notices appear at the lower left, so they cover the log and no button.
    }

    /** Scales the text to the available space, because the auctioneer reads it from beside the clerk. */
    private void scaleText() {
        double em = desk.letters().get();
        boolean small = getHeight() / em < SMALL_HEIGHT_EM;
        Visibility.show(!small, help, toCome);
        work.getStyleClass().removeAll(LARGE, SMALL);
        if (small) {
            work.getStyleClass().add(SMALL);
        }
        if (getHeight() / em >= LARGE_HEIGHT_EM && getWidth() / em >= LARGE_WIDTH_EM) {
            work.getStyleClass().add(LARGE);
        }
    }

    private TextField line() {
        line.setId(Ids.Sale.CLERK_LINE);
        line.getStyleClass().add("clerk-line");
        line.setAccessibleText("Paddle, or paddle and amount");
        HBox.setHgrow(line, Priority.ALWAYS);
        line.addEventFilter(KeyEvent.KEY_TYPED, event -> {
            ClerkKey key = line.getText().isEmpty() ? ClerkKey.of(event.getCharacter()) : null;
            if (line.getText().isEmpty() && controller.refuses(event.getCharacter()) || key != null && press(key)) {
                event.consume();
            }
        });
        line.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER) {
                event.consume();
                if (line.getText().strip().matches("(?i)/?help")) {
                    line.clear();
                    showCommands();
                } else if (controller.type(line.getText())) {
                    line.clear();
                }
            } else if (event.getCode() == KeyCode.ESCAPE
                    && (question.isVisible() || !line.getText().isEmpty())) {
                event.consume();
                controller.reply(false);
                line.clear();
            }
        });
        return line;
    }

    private boolean press(ClerkKey key) {
        SaleStep step = SaleStep.of(sale.info());
        if (key != ClerkKey.NEXT
                || step == SaleStep.START
                || step == SaleStep.OPEN
                || controller.question().isPresent()) {
            return controller.press(key);
        }
        onStep.accept(step);
        return true;
    }

    private void showCommands() {
        Label commands = Labels.wrapping(ClerkSyntax.help().formatted(), "mono", "small");
        Overlay overlay = new Overlay("clerk-commands", "Commands that can follow /", commands, COMMANDS_WIDTH_EM);
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
    }

    private FlowPane keyButtons(Runnable onProjector) {
        keyRow.getStyleClass().add("clerk-keys");
        for (ClerkKey key : ClerkKey.values()) {
            Button button = new Button();
            button.setId(Ids.Sale.key(key.letter()));
            button.setMinWidth(USE_PREF_SIZE);
            button.setFocusTraversable(false);
            button.setOnAction(event -> {
                line.requestFocus();
                press(key);
            });
            keys.put(key, button);
            keyRow.getChildren().add(button);
        }
        Button projector = new Button("Projector view  F11");
        projector.setId(Ids.Sale.ROOM);
        projector.setMinWidth(USE_PREF_SIZE);
        projector.setFocusTraversable(false);
        projector.setOnAction(event -> onProjector.run());
        keyRow.getChildren().add(projector);
        return keyRow;
    }

    /** Builds the view for a user who is not a clerk, so that opening the tab changes nothing. */
    private void nonClerk() {
        becomeClerk.getStyleClass().add("accent");
        becomeClerk.setId(Ids.Sale.CLERK_TAKE);
        becomeClerk.setOnAction(event -> desk.feeds().withClerkName(() -> controller.submit(SaleWord.clerk())));
        nonClerk.getStyleClass().addAll("card", "clerk-work");
        HBox.setHgrow(nonClerk, Priority.ALWAYS);
        nonClerk.getChildren().addAll(whyNoClerk, becomeClerk);
    }

    @Override
    public void show(SaleModel now) {
        sale = now;
        controller.follow(now);
        refresh();
    }

    /**
     * The pane may open before the sale has told this window that its user is a clerk, when no control takes the focus.
     */
    private boolean hasUnusedFocus() {
        Node owner = getScene() == null ? null : getScene().getFocusOwner();
        return owner != null
                && (owner == becomeClerk
                        || Stream.<Node>iterate(this, Objects::nonNull, Node::getParent)
                                .anyMatch(owner::equals));
    }

    private void refresh() {
        boolean clerk = sale.isClerk() && !desk.readOnly();
        boolean becameClerk = clerk && !work.isVisible();
        Visibility.show(clerk, work);
        if (becameClerk && hasUnusedFocus()) {
            line.requestFocus();
        }
        Visibility.show(!clerk, nonClerk);
        if (!clerk && answer.getParent() != nonClerk) {
            nonClerk.getChildren().add(answer); // A user who may not become a clerk sees the reason here.
        } else if (clerk && answer.getParent() != work) {
            work.getChildren().add(work.getChildren().indexOf(entry) + 1, answer);
        }
        whyNoClerk.setText(whyNoClerk());
        becomeClerk.setDisable(
                desk.readOnly() || sale.isOver() || sale.info().desk().closed());
        LotRow front = sale.isOver() ? null : sale.currentLot();
        boolean open = front != null && front.lot().isOpen();
        lot.setText(ReadingOrder.leftToRight(
                front == null
                        ? headline()
                        : "Lot " + front.number() + " · " + front.lot().title()));
        if (front == null) {
            showClosing();
        } else {
            price.setText(sale.money().format(front.lot().priceCents()));
            highBidder.setText(ReadingOrder.leftToRight(highBidder(front)));
        }
        long leftMs =
                front == null ? -1 : sale.leftMs(front.lot(), desk.view().get().nowMs());
        clock.setText(leftMs < 0 ? "" : Durations.clock(leftMs));
        askingPrice.setText(
                open && !front.lot().hasFixedPrice() && controller.question().isEmpty()
                        ? sale.money().format(front.lot().minimumCents()) + " for"
                        : "");
        answer.setText(controller.answer());
        answer.getStyleClass().setAll("label", "clerk-answer", controller.isError() ? "trouble" : "good-text");
        Visibility.show(!sale.isOver(), entry);
        boolean asking = controller.question().isPresent();
        controller.question().ifPresent(asked -> question.show(asked));
        Visibility.show(asking, question);
        Visibility.show(!asking, keyRow);
        Visibility.show(!asking || controller.isError(), answer);
        line.setPromptText(asking ? "Y or N" : ClerkLine.prompt(sale));
        help.setText(
                sale.isOver()
                        ? "Open Results to see what each buyer owes and to print the bills."
                        : ClerkLine.help(sale));
        keys.forEach((key, button) -> {
            button.setText(key.title(sale) + "  " + key.letter());
            button.getStyleClass().removeAll("accent");
            Visibility.show(key.appliesTo(sale) || key == ClerkKey.NEXT && sale.isOver(), button);
            if (key == expected(front)) {
                button.getStyleClass().add("accent");
            }
        });
        List<LotRow> next = sale.upcomingLots();
        toCome.setText(
                next.isEmpty()
                        ? noneWaiting()
                        : next.size() + " remaining\n"
                                + String.join(
                                        "\n",
                                        next.stream()
                                                .limit(UPCOMING_SHOWN)
                                                .map(row -> row.number() + " · "
                                                        + row.lot().title())
                                                .toList()));
        List<String> lines = sale.events().accepted().stream()
                .flatMap(event -> LotText.describe(event, sale).lines())
                .toList();
        if (!lines.equals(eventLog.getItems())) {
            eventLog.getItems().setAll(lines);
        }
    }

    /** A silent sale has no current lot, so the time left takes the place of the price. */
    private void showClosing() {
        SaleInfo now = sale.infoAt(desk.view().get().nowMs());
        String closing = ClosingSentences.of(now, desk.clock().now()).orElse("");
        OptionalLong leftMs = now.lots().stream()
                .filter(LotInfo::isOpen)
                .mapToLong(now::leftMs)
                .min();
        price.setText(leftMs.isPresent() ? Durations.clock(leftMs.getAsLong()) : "");
        highBidder.setText(
                leftMs.isEmpty()
                        ? LotText.capitalised(closing)
                        : now.phase() == SalePhase.PAUSED ? "left after the break" : "left · " + closing);
    }

    private String noneWaiting() {
        long open = sale.rows().stream().filter(row -> row.lot().isOpen()).count();
        if (open == 0) {
            return "No lots remaining.";
        }
        return sale.currentLot() != null
                ? "This is the last lot."
                : Plurals.count(open, "lot is", "lots are") + " open.";
    }

    private String whyNoClerk() {
        if (sale.info().desk().closed()) {
            return "The organiser has closed the desk. Ask a clerk to admit you"
                    + (sale.myPaddle() == 0 ? "." : ", and say that you are paddle " + sale.myPaddle() + ".");
        }
        return "You are not a clerk of this sale. A clerk can open lots, enter bids and sell. If you become a clerk,"
                + " everyone in the sale can see it.";
    }

    private String headline() {
        return switch (sale.info().phase()) {
            case PREPARED ->
                SaleStep.of(sale.info()) == SaleStep.START ? "Press N to start the sale" : "The sale has no lots yet";
            case FINISHED -> "The sale has ended: " + sale.totals().soldSummary();
            case RUNNING, PAUSED -> sale.info().title();
        };
    }

    private String highBidder(LotRow front) {
        String calls = LotText.calls(front.lot());
        String who = front.lot().hasFixedPrice()
                ? "each · " + front.lot().fixedPrice().describe() + (front.lot().isSold() ? " · closed" : "")
                : front.lot().bids() == 0
                        ? "no bids yet"
                        : (front.lot().isSold() ? "sold to " : "")
                                + sale.names().highBidderWithPaddle(front.lot());
        String reserve =
                Boolean.FALSE.equals(front.lot().reserveMet()) && front.lot().isOpen() ? " · reserve not met" : "";
        return (front.lot().isOpen() || front.lot().isSold() ? who : LotText.state(sale, front.lot()))
                + (front.lot().isSold() && sale.isCorrected(front.lot()) ? " · corrected" : "")
                + reserve
                + (calls.isEmpty() ? "" : " · " + calls);
    }

    /** Returns the key that the clerk is most likely to need next. */
    private ClerkKey expected(LotRow front) {
        boolean running = sale.info().phase() == SalePhase.RUNNING;
        return sale.info().phase() == SalePhase.PAUSED
                ? ClerkKey.BREAK
                : front == null || !front.lot().isOpen()
                        ? ClerkKey.NEXT
                        : !running || front.lot().timing().calls() < 2
                                ? ClerkKey.GOING
                                : front.lot().bids() == 0 && front.lot().soldCents() == 0
                                                || Boolean.FALSE.equals(
                                                        front.lot().reserveMet())
                                        ? ClerkKey.PASSED
                                        : ClerkKey.SOLD;
    }

    @Override
    public void focus() {
        (work.isVisible() ? line : becomeClerk).requestFocus();
    }

    /**
     * Returns the focus to the input line. The key itself sends no command, because it may have been meant for another
     * control.
     */
    @Override
    public boolean onKey(KeyEvent event) {
        if (event.getCode() == KeyCode.N && !event.isShortcutDown() && sale.isOver()) {
            return press(ClerkKey.NEXT);
        }
        if (event.getCode().isLetterKey() || event.getCode().isDigitKey()) {
            focus();
            return true;
        }
        return false;
    }

    /** A cell that is as wide as the list and wraps long text. */
    private static final class EventCell extends ListCell<String> {
        EventCell() {
            super();
            setPrefWidth(0);
            setWrapText(true);
        }

        @Override
        protected void updateItem(String text, boolean empty) {
            super.updateItem(text, empty);
            setText(empty ? null : text);
        }
    }

    /** Sends a command. A new name or an undone purchase also concerns the ledger, for which the sale does not wait. */
    private CompletableFuture<BidResult> say(String saleId, SaleWord command) {
        return desk.house().say(saleId, command).thenApply(result -> {
            if (result.accepted() && command.action() == SaleAction.PADDLE) {
                desk.notifyFailure(
                        ClerkNaming.settle(desk.house(), saleId, command)
                                .thenAcceptAsync(notes -> notes.forEach(this::warnOfName), desk.ui()),
                        ClerkNaming.UNCHECKED);
            }
            result.outcome()
                    .undone()
                    .ifPresent(undone -> desk.notifyFailure(
                            ClerkRefund.after(desk.house(), undone, MoneyFormat.notation())
                                    .thenAcceptAsync(notes -> notes.forEach(this::warnOfRefund), desk.ui()),
                            ClerkRefund.UNCHECKED));
            return result;
        });
    }

    private CompletableFuture<RemovalPreview> preview(String saleId, SaleWord command) {
        return command.action() == SaleAction.UNDO
                ? desk.house().histories().previewUndo(saleId, command.lot(), command.paddle())
                : desk.house().histories().previewRemoval(saleId, command.paddle());
    }

    private void warnOfRefund(String note) {
        desk.notify(Notice.warning("The guest had already paid", note));
    }

    private void warnOfName(String note) {
        desk.notify(Notice.warning("The paddle had another name", note));
    }
}
