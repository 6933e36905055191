package org.gavel.desktop.ui;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.stage.Window;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.Background;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.event.UnconfirmedErasures;
import org.gavel.desktop.model.faults.UserFaults;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.notation.SaleTitles;
import org.gavel.protocol.text.PlainText;

/** What a screen may ask of the window. Called on the FX thread only. */
public interface Desk {
    /** The present feed; another one may take its place at any time (a {@link Tick#reset} tells). */
    ClusterFeed feed();

    /** The bidding side of the present feed. */
    default AuctionHouse house() {
        return feed().house();
    }

    /**
     * Runs tasks on the FX thread with the next tick: the way back for futures ({@code future.whenCompleteAsync(..., desk.ui())}), so that
     * nobody calls {@code Platform.runLater}.
     */
    Executor ui();

    AppClock clock();

    /** Returns the executor for work that may block. */
    default Background background() {
        return clock().background();
    }

    /** The newest picture. */
    ReadOnlyObjectProperty<ClusterView> view();

    /** Tells whether and where guests can bid from their phones. */
    ReadOnlyObjectProperty<PhoneStatus> phones();

    /** The node that the inspector shows; NOBODY for none. Shared by all screens. */
    ObjectProperty<Uid> selectedNode();

    /** All auctions in a few words; told by the Auctions screen, which alone adds them up. */
    ObjectProperty<List<BoardLine>> board();

    /** The auction that the person looks at; empty for none. Shared by all screens. */
    ObjectProperty<String> selectedAuction();

    /** Opens the form for a new auction. */
    void newAuction();

    /** The person's settings; setting them applies and keeps them. */
    ObjectProperty<Preferences> preferences();

    /** How large the window's letters are, px: as preferred, as far as they take no room from the ring. The ring's own follow the preference. */
    ReadOnlyIntegerProperty letters();

    /** Returns the font size that a ring has if there is room. */
    ReadOnlyIntegerProperty ringFontPx();

    /** Nothing may be changed from here: no bids, no starts, no faults. */
    boolean readOnly();

    Feeds feeds();

    /** Returns the event whose workspace is open, or nothing if the app shows a plain cluster. */
    default Optional<EventStatus> event() {
        return Optional.empty();
    }

    /** Returns this computer's events, or nothing if this window must leave them alone. */
    default Optional<EventAccess> events() {
        return Optional.empty();
    }

    /** Opens an event's workspace on its Overview. */
    default void openEvent(KnownEvent event) {
    }

    /** Describes a failure, which may be null, in the words of the open event, or returns the given message if the event does not explain it. */
    default String explain(Throwable failure, String message) {
        return event().map(event -> withTitles(event.explain(failure).orElse(message))).orElse(message);
    }

    /** Replaces the IDs of sales in a message by their titles. */
    private String withTitles(String message) {
        AuctionList list = view().get().market().list();
        return list == null ? message : SaleTitles.replacingIds(message, list.auctions().stream()
                .collect(Collectors.toMap(AuctionInfo::auctionId, auction -> PlainText.line(auction.title()), (first, second) -> second)));
    }

    /** Shows the start screen, which lists the clusters in reach. */
    default void findClusters() { }

    /** Shows the start screen without a way back. */
    default void startWithChoice() { }

    /** Where to look when the feed is live. */
    default FeedSettings settings() {
        return feeds().settings();
    }

    void open(ScreenId screen);

    /** Asks for a file, and writes this there. */
    void export(NotesPart part);

    Replays past();

    UserFaults userFaults();

    UnconfirmedErasures unconfirmedErasures();

    /** Notes a fault under the present time once its command has succeeded, and returns the command. */
    default <T> CompletableFuture<T> noteFault(String text, CompletableFuture<T> command) {
        return noteFault(text, Uid.NOBODY, command);
    }

    /** Notes a fault that takes this node down. */
    default <T> CompletableFuture<T> noteFault(String text, Uid victim, CompletableFuture<T> command) {
        long atMs = view().get().nowMs();
        userFaults().onRequested();
        command.thenRunAsync(() -> userFaults().add(new UserFaults.Fault(atMs, text, victim)), ui());
        return command;
    }

    void notify(Notice notice);

    /** What succeeds is seen; of what does not the person is told why, under this title. */
    default void notifyFailure(CompletableFuture<?> done, String title) {
        done.whenCompleteAsync((nothing, failure) -> {
            if (failure != null) {
                notify(Notice.failure(title, failure));
            }
        }, ui());
    }

    /** What this message says is not true any more: it goes, if it is still shown. */
    void withdraw(Notice notice);

    /** Shows dialogs inside the window. */
    Overlays overlays();

    /** Asks for a file or a folder. The answer may come after this call has returned, and is empty if the user cancels. */
    void choose(FileChoice choice, Consumer<Optional<Path>> answer);

    /** Asks the same way, and does nothing if the user cancels. */
    default void withFile(FileChoice choice, Consumer<Path> then) {
        choose(choice, answer -> answer.ifPresent(then));
    }

    /** Opens a saved page in the user's browser. */
    default void openInBrowser(Path page) {
        Browser.open(this, page);
    }

    /** The main window. */
    Window window();
}
