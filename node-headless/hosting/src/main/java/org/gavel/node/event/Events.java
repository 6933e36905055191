package org.gavel.node.event;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.client.ClusterSearch;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.SurveyCodec;

/**
 * Creates, joins, resumes and stops events on this computer. Every method may block for many seconds, and throws an
 * {@link EventException} whose message can be shown as it is.
 */
public final class Events {
    /** A question that only adds to a message must not hold up a start for long. */
    private static final long QUESTION_MS = 5_000;

    private final SavedEvents saved;
    private final ServiceControl service;

    /**
     * Works with the events of one user.
     *
     * @param launcher starts the program that runs in the background, whose jar must outlast this process
     * @param progress receives a sentence now and then while a start is slow
     */
    public Events(
            JvmLauncher launcher,
            Map<String, String> environment,
            Computer.Platform platform,
            String home,
            Consumer<String> progress) {
        saved = SavedEvents.ofUser(environment, platform, home);
        service = new ServiceControl(launcher, environment, progress);
    }

    public SavedEvents saved() {
        return saved;
    }

    /** Returns the title as it will be shown. */
    public static String title(String typed) {
        try {
            return Names.parse(typed, SurveyCodec.TITLE_CHARS_MAX);
        } catch (IllegalArgumentException e) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "Give the event a title of up to " + SurveyCodec.TITLE_CHARS_MAX
                            + " ordinary characters, such as 'Spring auction'.",
                    e);
        }
    }

    /** Returns the currency as it will be shown. An event always has one. */
    public static String currency(String typed) {
        String currency = typed.strip();
        if (currency.isEmpty() || !SaleTerms.isCurrency(currency)) {
            throw new EventException(
                    EventException.Kind.LOCAL, "Give the event a currency: a sign or a short code, such as € or EUR.");
        }
        return currency;
    }

    /** Creates an event, and returns once it runs in the background. If it cannot start, it can be resumed later. */
    public EventFolder create(String typedTitle, String typedCurrency, EventNetwork network)
            throws InterruptedException {
        String title = title(typedTitle);
        String currency = currency(typedCurrency);
        requireNewTitle(title, network);
        String name = SavedEvents.newName(title);
        EventFolder folder = saved.folder(name);
        LocalChecks.requireRoomAndPort(folder, network);
        folder.create(
                newEvent(name, title, currency, ComputerRole.CREATING, network),
                Phrase.draw(new SecureRandom()::nextInt));
        service.start(folder, false);
        return folder;
    }

    private SavedEvent newEvent(String name, String title, String currency, ComputerRole role, EventNetwork network) {
        return new SavedEvent(
                name,
                title,
                currency,
                role,
                EventClients.newId(),
                network,
                System.currentTimeMillis(),
                WebPorts.choose(name, saved.all(message -> {}), network.availableBind()));
    }

    /** Two events of one title could not be told apart in a list, and the second is usually a mistake. */
    private void requireNewTitle(String title, EventNetwork network) throws InterruptedException {
        String otherwise = ", or choose another title, for example with the year.";
        if (saved.all(message -> {}).stream().anyMatch(event -> Names.isSame(event.title(), title))) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "This computer already has the event '" + title + "'. Resume that one" + otherwise);
        }
        if (search(network).stream().anyMatch(event -> Names.isSame(event.title(), title))) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "The event '" + title + "' is already running on this network. Join that one" + otherwise);
        }
    }

    /** Searches the network for about a second, and returns the events that answer. */
    public List<ClusterListing> search(EventNetwork network) throws InterruptedException {
        try {
            return ClusterSearch.find(BindAddress.candidates(network.availableBind()), network.port(), network.peers())
                    .stream()
                    .filter(listing -> listing.isEvent() && SavedEvents.isName(listing.name()))
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // The network has just gone.
        }
    }

    /** Returns the event on the network that a user means by its name or its title. */
    public ClusterListing find(String typed, EventNetwork network) throws InterruptedException {
        List<ClusterListing> found = search(network);
        List<ClusterListing> fitting = Names.find(typed, found, event -> Stream.of(event.name(), event.title()));
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        String names = (fitting.isEmpty() ? found : fitting)
                .stream()
                        .map(event -> SavedEvents.label(event.title(), event.name()))
                        .collect(Collectors.joining(", "));
        String shown = "'" + PlainText.line(typed) + "'";
        if (!fitting.isEmpty()) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "Several events have the title " + shown + ". Name one of " + names + ".");
        }
        throw found.isEmpty()
                ? unreachable(shown, network, null)
                : new EventException(
                        EventException.Kind.UNREACHABLE,
                        "No event " + shown + " is on this network. Name one of " + names + ".");
    }

    private static EventException unreachable(String event, EventNetwork network, Throwable cause) {
        return new EventException(
                EventException.Kind.UNREACHABLE,
                network.isFallback(network.availableBind())
                        ? LocalChecks.noNetwork()
                        : "The event " + event + " does not answer. Check that it is running on another computer of"
                                + " this network, and that the firewall there allows Gavel.",
                cause);
    }

    /**
     * Joins an event that runs on the network. Nothing is remembered unless the passphrase is right.
     *
     * @param withNodes whether this computer stores the event too, or serves only as a desk or a projector
     */
    public EventFolder join(ClusterListing listing, Phrase passphrase, boolean withNodes, EventNetwork network)
            throws InterruptedException {
        if (!listing.compatible() || !SavedEvents.isName(listing.name())) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "The event runs another version of Gavel. Install the same version on all computers.");
        }
        EventProfile profile = readProfile(listing, passphrase, network);
        EventFolder folder = saved.folder(listing.name());
        boolean isMember = isMember(folder, profile);
        if (isMember && !withNodes) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "This computer already stores the event. To make it only a desk, resume the event and remove this computer.");
        } else if (!isMember) {
            if (withNodes) {
                requireRoom(profile);
                LocalChecks.requireRoomAndPort(folder, network);
            }

            ComputerRole role = withNodes ? ComputerRole.JOINING : ComputerRole.DESK;
            service.stop(folder);
            if (withNodes && wasRemoved(folder, profile)) {
                folder.forgetNodeIdentity(); // Its logs may belong to another history, so it joins without them.
            }
            folder.create(
                    newEvent(listing.name(), listing.title(), profile.get(EventField.CURRENCY), role, network),
                    passphrase);
            folder.clearNotices();
        }
        resume(folder, network, false);
        return folder;
    }

    /** Returns true if this computer has a copy from a time when the event listed it. */
    static boolean wasRemoved(EventFolder folder, EventProfile profile) {
        try {
            SavedEvent event = folder.read();
            return folder.hasOldCopies()
                    || event.role() == ComputerRole.MEMBER
                            && folder.hasCopies()
                            && profile.computer(event.computer()).isEmpty();
        } catch (EventException e) {
            return false;
        }
    }

    /** Returns this computer's name in the event, if it has one and the event answers. */
    public static Optional<String> computerName(EventFolder folder) throws InterruptedException {
        return currentProfile(folder)
                .flatMap(profile -> profile.computer(folder.read().computer()))
                .map(Computer::name);
    }

    /** Returns nothing unless the event has a quorum, because the answer may otherwise be out of date. */
    private static Optional<EventProfile> currentProfile(EventFolder folder) throws InterruptedException {
        try (GavelClient client = EventClients.open(folder)) {
            return Waiting.on(client.status()
                    .thenCombine(client.currentWebDirectory(), (status, directory) -> Optional.of(directory.event())
                            .filter(profile -> status.quorums().writable()))
                    .completeOnTimeout(Optional.empty(), QUESTION_MS, TimeUnit.MILLISECONDS));
        } catch (ClientException | EventException e) {
            return Optional.empty();
        }
    }

    /** A computer that was removed, or whose files are damaged, joins as a new one. */
    private static boolean isMember(EventFolder folder, EventProfile profile) {
        try {
            folder.passphrase();
            return profile.computer(folder.read().computer()).isPresent();
        } catch (EventException e) {
            return false;
        }
    }

    private static void requireRoom(EventProfile profile) {
        if (profile.computers().size() >= EventProfile.COMPUTERS_MAX) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "The event is already stored on " + EventProfile.COMPUTERS_MAX
                            + " computers, which is the limit. Join only as a desk or a projector.");
        }
    }

    private static EventProfile readProfile(ClusterListing listing, Phrase passphrase, EventNetwork network)
            throws InterruptedException {
        String title = "'" + listing.title() + "'";
        try (GavelClient client = EventClients.open(listing.name(), passphrase, network, network.availableBind())) {
            EventProfile profile = Waiting.on(client.currentWebDirectory()).event();
            if (!profile.isEvent()) {
                throw new EventException(
                        EventException.Kind.UNREACHABLE,
                        "The event " + title + " is still starting. Try again in a moment.");
            }
            return profile;
        } catch (RefusedException e) {
            throw new EventException(
                    EventException.Kind.WRONG_PASSPHRASE,
                    "These are not the five words of " + title
                            + ". Compare them, and their order, with those on the computer that hosts it.",
                    e);
        } catch (ClientException e) {
            throw unreachable(title, network, e);
        }
    }

    /**
     * Resumes an event on a network, which it then remembers. It does not wait for the other computers.
     *
     * @param moved whether the user confirms that the event's folder was moved or restored on purpose
     */
    public void resume(EventFolder folder, EventNetwork network, boolean moved) throws InterruptedException {
        if (moved && folder.isOfAnotherComputer()) {
            takeOver(folder, network);
        }
        if (moved
                || folder.runsEarlierVersion()
                || !network.equals(folder.read().network())) {
            service.stop(folder);
        }
        if (moved) {
            folder.declareRestored();
        }
        if (!folder.isRunning()) {
            List<ClusterListing> answering = folder.read().runsNodes() ? search(network) : List.of();
            requireNoRival(folder.read(), answering);
            DamagedEvent.requireResumable(folder, answering, moved);
            folder.write(folder.read().usedAt(System.currentTimeMillis(), network));
            if (folder.read().role() == ComputerRole.MEMBER) {
                prepareReturn(folder, answering);
            }
        }
        if (folder.read().runsNodes()) {
            service.start(folder, moved);
        }
    }

    /** A refusal leaves the copy with its computer. */
    private void takeOver(EventFolder folder, EventNetwork network) throws InterruptedException {
        if (folder.isRunning() || NodeDataDirectory.isRunningElsewhere(folder.nodeData())) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "This copy of the event is running on " + folder.otherComputer()
                            + ", which shares your home folder. Join the event here instead.");
        }
        List<ClusterListing> answering = search(network);
        requireNoRival(folder.read(), answering);
        folder.takeOver();
    }

    /** Finds out what has happened while this computer was off. A removed one still starts, to pass its photos on. */
    private static void prepareReturn(EventFolder folder, List<ClusterListing> answering) throws InterruptedException {
        folder.clearNotices();
        boolean othersAnswer =
                answering.stream().anyMatch(listing -> listing.name().equals(folder.name()));
        if (othersAnswer
                && currentProfile(folder)
                        .filter(profile -> wasRemoved(folder, profile))
                        .isPresent()) {
            folder.addNotice(LocalChecks.OLD_COPIES);
        } else if (DamagedEvent.isRefilled(folder)) {
            folder.addNotice(LocalChecks.REFILLED);
        }
    }

    /** Continues a damaged event with what can be read. Once it runs in the background, this says what it has kept. */
    public String salvage(EventFolder folder, EventNetwork network) throws InterruptedException {
        if (folder.isRunning()) {
            throw new EventException(
                    EventException.Kind.REFUSED, "The event is running on this computer. Stop it first.");
        }
        DamagedEvent.find(folder)
                .orElseThrow(() -> new EventException(
                        EventException.Kind.REFUSED, "The event is not damaged on this computer. Resume it instead."))
                .requireSomethingReadable();
        List<ClusterListing> answering = search(network);
        requireNoRival(folder.read(), answering);
        if (answering.stream().anyMatch(listing -> listing.name().equals(folder.name()))) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "The event is running on this network, and may have later bids. Resume it on this computer too.");
        }
        // A node that may bootstrap would begin an empty event in place of the damaged one.
        folder.write(folder.read().usedAt(System.currentTimeMillis(), network).withRole(ComputerRole.MEMBER));
        folder.clearNotices();
        service.start(folder, false);
        try (GavelClient client = EventClients.open(folder)) {
            return Removals.outcome(
                    Waiting.on(Removals.continueOncePaused(client, folder.read().computer())));
        }
    }

    /** Lets a desk keep a copy of its event, whether or not it has had one before. */
    public void rejoin(EventFolder folder) throws InterruptedException {
        SavedEvent event = folder.read();
        join(
                new ClusterListing(event.name(), 0, 0, true, true, event.title()),
                folder.passphrase(),
                true,
                event.network());
    }

    /** An event and its restored backup accept the same printed codes, so they would split the bids between them. */
    static void requireNoRival(SavedEvent event, List<ClusterListing> answering) {
        List<String> family = answering.stream()
                .map(ClusterListing::name)
                .filter(name -> RestoredName.original(name).equals(RestoredName.original(event.name())))
                .toList();
        if (!family.isEmpty() && !family.contains(event.name())) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    "Another version of '" + event.title()
                            + "' is running on this network, because a backup was opened."
                            + " Join that one, or stop it on all its computers first.");
        }
    }

    /** Stops this computer's node, and deletes all that it has of the event. */
    public void delete(EventFolder folder) throws InterruptedException {
        service.stop(folder);
        folder.delete();
        try {
            UnfinishedFolder.deleteAbandoned(saved); // An interrupted restore may hold the same names.
        } catch (IOException e) {
            throw folder.undeletable(e);
        }
    }

    /** Stops this computer's node. Its data stays. */
    public void stop(EventFolder folder) throws InterruptedException {
        service.stop(folder);
    }
}
