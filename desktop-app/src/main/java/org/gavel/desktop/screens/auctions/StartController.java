package org.gavel.desktop.screens.auctions;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.text.PlainText;

/**
 * Follows a new auction from the form to the answer. A user who leaves the form before the answer keeps the current
 * view and the focus, and gets a notice instead.
 */
final class StartController {
    private static final long SAMPLE_MS = 600_000;

    private final Desk desk;
    private final ItemSearchModel items;
    private final StartForm form;
    private final Consumer<String> onStarted;
    private final Runnable onLeave;
    private BoardModel auctions;
    private boolean open;
    private boolean sampleStarting;

    /** The request whose answer the form is waiting for, or null. */
    private StartRequest awaited;

    /**
     * @param onStarted receives the auction's ID if the user is still at the form
     * @param onLeave called when the form should close
     */
    StartController(Desk desk, Consumer<String> onStarted, Runnable onLeave) {
        this.desk = desk;
        this.onStarted = onStarted;
        this.onLeave = onLeave;
        items = new ItemSearchModel(desk::house, desk.ui(), desk.clock()::elapsedMs);
        form = new StartForm(
                desk.clock(),
                items,
                new ItemPicker.Actions(this::addItem, this::editItem, this::removeItem),
                request -> desk.feeds().withName(() -> start(request)),
                this::cancel);
    }

    private void addItem() {
        openEditor(ItemEditorModel.ofNewItem());
    }

    private void editItem(ItemInfo item) {
        openEditor(ItemEditorModel.of(item));
    }

    private void openEditor(ItemEditorModel editor) {
        new ItemEditor(desk, editor, saved -> {
                    items.saved(saved);
                    form.focusTerms();
                })
                .show();
    }

    private void removeItem(ItemInfo item) {
        Dialogs.Question question = new Dialogs.Question(
                "item-removal",
                "Remove this item?",
                "“" + PlainText.line(item.title()) + "” will be removed from the catalogue for everyone.",
                "Remove item",
                "Keep it");
        Dialogs.confirm(desk, question, () -> desk.feeds().withName(() -> items.remove(item)));
    }

    StartForm form() {
        return form;
    }

    void begin(BoardModel fresh) {
        auctions = fresh;
    }

    boolean isOpen() {
        return open;
    }

    /** Opens the form with its earlier input, unless that input has been submitted. */
    void open() {
        open = true;
        if (awaited != null) {
            clear();
        }
    }

    private void clear() {
        awaited = null;
        form.clear();
    }

    private void cancel() {
        clear();
        onLeave.run();
    }

    void close() {
        open = false;
    }

    /** Updates the form. The manager is asked for items only while the form is open. */
    void show() {
        if (open) {
            form.tick(desk.view().get().market(), desk.event().isPresent());
        }
    }

    private void start(StartRequest request) {
        awaited = request;
        form.underWay();
        items.selected().ifPresent(auctions::remember);
        send(request, (started, failure) -> {
            boolean atTheForm = open && awaited == request;
            if (failure == null) {
                desk.notify(Notice.of("Auction started", "Bidding is open"));
            } else if (atTheForm) {
                awaited = null;
                form.failed(outcome(failure));
            } else {
                report(failure);
            }
            if (atTheForm && failure == null) {
                onStarted.accept(started.auctionId());
                cancel();
            }
        });
    }

    /** Asks for the auction, and tells the board of the request and its answer. */
    private void send(StartRequest request, BiConsumer<StartResult, Throwable> onAnswer) {
        ClusterView view = desk.view().get();
        if (view.market().missingFounders(view.alive()) > 0) {
            // The manager would wait for the nodes until the request is about to time out.
            onAnswer.accept(null, new RefusedException(view.market().founding(view.alive())));
            return;
        }
        auctions.startAsked(request.itemId());
        desk.house()
                .start(request)
                .whenCompleteAsync(
                        (started, failure) -> {
                            if (!(Failures.cause(failure) instanceof NoAnswerException)) {
                                auctions.startAnswered(request.itemId());
                            }
                            if (failure == null) {
                                auctions.started(started, request.itemId());
                            }
                            onAnswer.accept(started, failure);
                        },
                        desk.ui());
    }

    /** A start without an answer may still take effect, so it is not reported as a failure. */
    private void report(Throwable failure) {
        desk.notify(
                Failures.cause(failure) instanceof NoAnswerException
                        ? Notice.of("The start is not confirmed yet", outcome(failure))
                        : Notice.failure("Could not start the auction", failure));
    }

    private static String outcome(Throwable failure) {
        return Failures.cause(failure) instanceof NoAnswerException
                ? "The auction may still start: " + Failures.message(failure)
                : Failures.message(failure);
    }

    /** Forgets the items, the input and the error of the previous feed. */
    void forget() {
        clear();
    }

    boolean isSampleStarting() {
        return sampleStarting;
    }

    /**
     * Starts an auction without the form. The house is the seller, so that the user can bid.
     *
     * @param onOpen receives the auction's ID
     */
    void startSample(Consumer<String> onOpen) {
        if (sampleStarting || desk.readOnly()) {
            return;
        }
        AuctionList list = desk.view().get().market().list();
        // An item without a reserve comes first, because any bid can win it.
        Optional<ItemInfo> item = (list == null ? List.<ItemInfo>of() : list.items())
                .stream().min(Comparator.comparing(ItemInfo::hasReserve).thenComparingLong(ItemInfo::startPriceCents));
        if (item.isEmpty()) {
            desk.notify(Notice.warning(
                    "Could not start the auction",
                    list == null
                            ? "The manager has not answered yet. Try again in a moment."
                            : "No items are available."));
            return;
        }
        sampleStarting = true;
        send(new StartRequest(item.get().id(), SAMPLE_MS, null, null, null, true, null), (started, failure) -> {
            sampleStarting = false;
            if (failure == null) {
                onOpen.accept(started.auctionId());
            } else {
                report(failure);
            }
        });
    }
}
