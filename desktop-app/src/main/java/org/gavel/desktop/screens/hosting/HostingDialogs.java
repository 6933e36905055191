package org.gavel.desktop.screens.hosting;

import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.TaskDialog;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.EventException;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.Events;
import org.gavel.node.event.SavedEvent;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.ClusterListing;

/** Asks for what is needed to start or stop an event on this computer, and opens the event once it runs. */
public final class HostingDialogs {
    public static final String HOST = "host-event";
    public static final String JOIN = "join-event";
    public static final String RESUME = "resume-event";
    public static final String RESTORED = "restored-computer";
    public static final String REJOIN = "rejoin-event";
    public static final String DAMAGED = "damaged-event";
    public static final String STOP = "stop-event";

    static final String STARTING =
            "Starting the event on this computer. This can take half a minute, or a few minutes for a large event.";
    private static final double DAMAGED_WIDTH_EM = 40;
    static final double GAP_PX = 12;

    private final Desk desk;
    private final EventAccess access;

    public HostingDialogs(Desk desk, EventAccess access) {
        this.desk = desk;
        this.access = access;
    }

    public void host(EventNetwork network) {
        VBox form = new VBox(
                GAP_PX, Labels.wrapping("You can prepare everything on this computer, and add others at the venue."));
        TextField title = field(form, HOST + "-title", "Title, for the poster and the bills", "");
        title.setPromptText("Spring auction");
        TextField currency = field(
                form,
                HOST + "-currency",
                "Currency",
                HostingInput.usualCurrency(Locale.getDefault(Locale.Category.FORMAT)));
        currency.setPromptText("€ or EUR");
        TextField name =
                field(form, HOST + "-name", "Your name", desk.settings().name());
        opening(HOST, "Host an event", form, "Host the event", () -> {
            String chosenTitle = Events.title(title.getText());
            String chosenCurrency = Events.currency(currency.getText());
            useName(name.getText());
            return () -> access.create(chosenTitle, chosenCurrency, network);
        });
    }

    public void join(ClusterListing listing, EventNetwork network) {
        VBox form = new VBox(
                GAP_PX,
                Labels.wrapping(
                        "The five words are on the Overview of a computer that has the event, under Add a computer."));
        TextField words = field(form, JOIN + "-words", "The five words", "");
        TextField name =
                field(form, JOIN + "-name", "Your name", desk.settings().name());
        CheckBox deskOnly = new CheckBox("Use this computer only as a desk or projector");
        deskOnly.setId(JOIN + "-desk");
        form.getChildren()
                .add(new VBox(
                        GAP_PX / 3,
                        deskOnly,
                        Labels.wrapping("It then keeps no copy of the event, and may leave at any time.", "caption")));
        opening(JOIN, "Join " + PlainText.line(listing.title()), form, "Join", () -> {
            Phrase passphrase = HostingInput.words(words.getText());
            boolean withNodes = !deskOnly.isSelected();
            useName(name.getText());
            return () -> access.join(listing, passphrase, withNodes, network);
        });
    }

    /** Resumes an event without a question. */
    public void resume(KnownEvent event) {
        CheckBox onlyCopy = new CheckBox("No other computer uses the original");
        onlyCopy.setId(RESUME + "-copy");
        onlyCopy.setWrapText(true);
        Visibility.show(false, onlyCopy);
        VBox form = new VBox(GAP_PX, Labels.wrapping("Resume it on its other computers too, if it has any."), onlyCopy);
        new TaskDialog<>(
                        desk,
                        RESUME,
                        "Resume " + event.saved().title(),
                        form,
                        new TaskDialog.Task<Resumed>(
                                "Try again",
                                STARTING,
                                () -> onlyCopy.isSelected()
                                        ? () -> resumeCopy(event)
                                        : () -> resumeOrOffer(event, onlyCopy),
                                resumed -> resumed.next().run(),
                                Resumed::notice))
                .start();
    }

    /** Resumes or restarts an event whose files were restored, which Gavel cannot always detect by itself. */
    public void resumeRestored(KnownEvent event) {
        VBox text = new VBox(
                GAP_PX,
                Labels.wrapping(
                        "If this computer or the event's folder was restored from a copy, it may lack the latest"
                                + " bids. Gavel cannot always detect that."),
                Labels.wrapping("If the event has other computers, resume it there too. This one counts again once it"
                        + " has caught up from most of them, or once all are on. Bidding may pause until then."),
                Labels.wrapping("Continue only if no other computer uses the original of this copy.", "strong"));
        new TaskDialog<>(
                desk,
                RESTORED,
                "Was this computer restored from a copy?",
                text,
                new TaskDialog.Task<Resumed>(
                        event.running() ? "Restart as a copy" : "Resume as a copy",
                        STARTING,
                        () -> () -> resumeCopy(event),
                        resumed -> resumed.next().run(),
                        Resumed::notice));
    }

    /** What follows an attempt to resume, and the notice that stands in for it if the dialog was closed. */
    private record Resumed(Runnable next, Notice notice) {}

    private Resumed running(KnownEvent event) {
        return new Resumed(() -> desk.openEvent(event), ready(event));
    }

    private Notice ready(KnownEvent event) {
        return Notice.of(event.saved().title(), "The event is ready.").withAction("Open", () -> desk.openEvent(event));
    }

    /** Shows the confirmation only once the event's folder has turned out to be a copy. */
    private Resumed resumeOrOffer(KnownEvent event, Node confirmation) throws InterruptedException {
        try {
            return running(access.resume(event.name()));
        } catch (EventException e) {
            desk.ui().execute(() -> Visibility.show(e.kind() == EventException.Kind.COPIED, confirmation));
            return offerRepairOrThrow(event, e);
        }
    }

    private Resumed resumeCopy(KnownEvent event) throws InterruptedException {
        try {
            return running(access.resumeCopy(event.name()));
        } catch (EventException e) {
            return offerRepairOrThrow(event, e);
        }
    }

    private Resumed offerRepairOrThrow(KnownEvent event, EventException failure) {
        if (failure.kind() != EventException.Kind.DAMAGED && failure.kind() != EventException.Kind.LOST) {
            throw failure;
        }
        Runnable offer = () -> reportDamage(event, failure);
        return new Resumed(
                offer,
                Notice.warning(event.saved().title(), "The event is damaged, and has not started.")
                        .withAction("Show", offer));
    }

    private void reportDamage(KnownEvent event, EventException damage) {
        VBox text = new VBox(GAP_PX, Labels.wrapping(PlainText.line(damage.getMessage())));
        Overlay overlay = new Overlay(DAMAGED, "The event is damaged", text, DAMAGED_WIDTH_EM);
        overlay.addButton("Cancel", () -> {}).setId(Ids.no(DAMAGED));
        overlay.addButton("Open a backup…", () -> new BackupDialogs(desk, access)
                        .open(event.saved().network()))
                .setId(DAMAGED + "-backup");
        if (damage.kind() == EventException.Kind.DAMAGED) {
            text.getChildren()
                    .add(Labels.wrapping(
                            "If you continue, the event keeps its name, five words and codes, and the damaged files are"
                                    + " set aside. You can still open a backup later, as a restored event beside this one.",
                            "strong"));
            overlay.addButton("Continue with what can be read", () -> salvage(event))
                    .setId(Ids.yes(DAMAGED));
        }
        desk.overlays().show(overlay);
    }

    private void salvage(KnownEvent event) {
        opening(
                        RESUME,
                        "Continue " + event.saved().title(),
                        Labels.wrapping("Check the bids and the bills, and then save a backup."),
                        "Try again",
                        () -> () -> access.salvage(event.name()))
                .start();
    }

    /** Lets a computer that is only a desk keep a copy of the event. */
    public void keepCopy(KnownEvent event) {
        SavedEvent saved = event.saved();
        ClusterListing listing = new ClusterListing(saved.name(), 0, 0, true, true, saved.title());
        opening(
                JOIN,
                "Keep a copy of the event here?",
                Labels.wrapping("This computer then helps to protect the event, and should stay on until it is over."),
                "Keep a copy",
                () -> () -> access.join(listing, event.passphrase(), true, saved.network()));
    }

    /**
     * Lets a computer with an old copy store the event again. The event stays open, with its list of what is missing.
     */
    public void rejoin(KnownEvent event) {
        new TaskDialog<>(
                        desk,
                        REJOIN,
                        "Rejoin " + event.saved().title(),
                        Labels.wrapping("This computer gets the event from the others, and sets its old copy aside."
                                + " Anything that is missing stays listed on the Overview."),
                        new TaskDialog.Task<KnownEvent>(
                                "Try again",
                                STARTING,
                                () -> () -> access.rejoin(event.name()),
                                joined -> {},
                                this::ready))
                .start();
    }

    public void stop(EventStatus event) {
        boolean protectedNow = event.protection().level() == Protection.Level.PROTECTED;
        String text = (protectedNow
                        ? "Bidding continues on the other computers."
                        : "Bidding and the checkout may pause until you resume it.")
                + " Nothing is lost, and the start screen resumes the event with one click.";
        new TaskDialog<>(
                desk,
                STOP,
                "Stop the event on this computer?",
                Labels.wrapping(text),
                new TaskDialog.Task<KnownEvent>(
                        "Stop the event",
                        "Stopping the event…",
                        () -> () -> access.stop(event.local().name()),
                        stopped -> desk.findClusters(),
                        stopped -> Notice.of(event.title(), "The event is stopped on this computer.")));
    }

    private TaskDialog<KnownEvent> opening(
            String id, String heading, Node form, String verb, Supplier<Callable<KnownEvent>> read) {
        return new TaskDialog<>(
                desk, id, heading, form, new TaskDialog.Task<>(verb, STARTING, read, desk::openEvent, this::ready));
    }

    void useName(String typed) {
        String name = HostingInput.name(typed);
        if (!name.equals(desk.settings().name())) {
            desk.feeds().rename(name);
        }
    }

    static TextField field(VBox form, String id, String label, String text) {
        TextField field = new TextField(text);
        field.setId(id);
        Label caption = Labels.of(label, "caption");
        caption.setLabelFor(field);
        form.getChildren().add(new VBox(GAP_PX / 3, caption, field));
        return field;
    }
}
