package org.gavel.node.event;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.Wsl;
import org.gavel.protocol.web.Computer;

/** Finds what on this computer keeps an event from running well. */
public final class LocalChecks {
    private static final String NO_NETWORK =
            "This computer is not connected to a network. Connect it to the event's router by Wi-Fi or cable; the internet is not needed.";

    /** Describes a computer for which {@link EventFolder#hasOldCopies} is true. */
    public static final String OLD_COPIES =
            "This computer was removed from the event, and still has its old copy, with the guests' names.";

    static final String TWIN =
            "Another computer runs the event with a copy of this computer's files, or with their original. The event"
                    + " ignores this computer, which still has its copy, with the guests' names.";

    static final String REFILLED =
            "Files of the event were damaged or missing on this computer when it started. Its copy is complete again"
                    + " once it is shown as connected. If this happens again, check the disk.";

    /** Describes a computer that has both an event and one restored from its backup, or two such restored events. */
    public static final String OTHER_VERSION =
            "This computer also has another version of this event, because a backup was opened. It may have later bids and"
                    + " payments, and keeps its guests' names until you delete it. Save its results first.";

    static final String EARLIER_VERSION =
            "An earlier version of Gavel still runs the event on this computer. Stop the event here, and resume it.";

    static final String PHOTOS_STUCK =
            "This computer cannot leave the event yet, because no other computer has taken its photos. Leave it on,"
                    + " and check that the others have disk space and that their firewalls allow Gavel.";

    /** The logs and a few dozen photos fit in this space. */
    private static final long START_MB_MIN = 32;

    private static final long COMFORTABLE_MB_MIN = 200;
    private static final long MB = 1_000_000;

    private LocalChecks() {}

    /** Refuses to start nodes that would fail at once. */
    static void requireRoomAndPort(EventFolder folder, EventNetwork network) {
        long freeMb = freeMb(folder.path());
        if (freeMb < START_MB_MIN) {
            throw new EventException(EventException.Kind.LOCAL, diskSentence(freeMb) + " Then try again.");
        }
        try (DatagramChannel probe = DatagramChannel.open(StandardProtocolFamily.INET)) {
            probe.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(new InetSocketAddress(network.port()));
        } catch (IOException e) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "Another program is using UDP port " + network.port()
                            + ", which Gavel needs. Close that program or restart the computer, and try again.",
                    e);
        }
    }

    /** Returns a message with its remedy for each problem, the most serious first. It reads files, so it may block. */
    public static List<String> problems(EventFolder folder) {
        SavedEvent event = folder.read();
        Optional<ServiceState> state = folder.state();
        List<String> problems = new ArrayList<>();
        long freeMb = freeMb(folder.path());
        if (event.runsNodes() && freeMb < COMFORTABLE_MB_MIN) {
            problems.add(diskSentence(freeMb));
        }
        if (freeMb >= START_MB_MIN) {
            state.map(it -> describe(it.problem(), folder))
                    .filter(text -> !text.isEmpty())
                    .ifPresent(problems::add);
        }
        if (event.network().isFallback(folder.bind())) {
            problems.add(noNetwork() + " Until then, no phone or other computer can reach it.");
        } else if (state.filter(
                        it -> it.phase() == ServiceState.Phase.NOT_ADMITTED && it.problem() != NodeProblem.CANNOT_SEND)
                .isPresent()) {
            problems.add(notAdmitted());
        } else if (Wsl.isCutOff() && !folder.bind().equals(EventNetwork.LOOPBACK)) {
            problems.add(Wsl.NAT.advice());
        }
        if (folder.runsEarlierVersion()) {
            problems.add(EARLIER_VERSION);
        }
        if (folder.hasOldCopies()) {
            problems.add(oldCopy(folder));
        } else if (event.runsNodes()) {
            problems.addAll(folder.notices());
        }
        if (state.filter(ServiceState::photosStuck).isPresent()) {
            problems.add(PHOTOS_STUCK);
        }
        if (!folder.siblings().otherVersionsOf(folder.name()).isEmpty()) {
            problems.add(OTHER_VERSION);
        }
        if (state.filter(it -> !it.awake()).isPresent()) {
            problems.add("Gavel cannot keep this computer awake. Turn off sleep in its power settings.");
        }
        return problems;
    }

    /** Says why a computer that is only a desk has a copy of the event. */
    public static String oldCopy(EventFolder folder) {
        return folder.notices().contains(TWIN) ? TWIN : OLD_COPIES;
    }

    /**
     * Returns the warning for a system on which the event's access to the network belongs to the app that started it.
     */
    public static Optional<String> beforeQuitting(Computer.Platform platform) {
        return platform == Computer.Platform.MACOS
                ? Optional.of(
                        "macOS may cut the event off from the local network when the app that started it quits."
                                + " Keep that app open during the event. If phones lose the page, stop the event on this computer and resume it.")
                : Optional.empty();
    }

    static String notAdmitted() {
        if (Wsl.isCutOff()) {
            return "The event has not admitted this computer. " + Wsl.NAT.advice();
        }
        return "The event has not admitted this computer yet. If the event is paused, end the pause first, as the list"
                + " of its computers advises. Otherwise "
                + Firewalls.advice(Computer.Platform.current(), "this computer") + "." + Wsl.adviceSuffix();
    }

    /** Returns the cause and the remedy of a node's problem, or an empty string if there is none. */
    static String describe(NodeProblem problem, EventFolder folder) {
        String details = " The file " + SystemText.name(folder.log()) + " has the details.";
        return switch (problem) {
            case NONE -> "";
            case COPIED_FOLDER ->
                "The event's data on this computer was copied, moved or restored, so it may lack bids. It counts"
                        + " again only once it has caught up from most of the other computers, or once all of them are"
                        + " on. If no other computer uses the original, resume the event and confirm that.";
            case NEWER_DATA -> "A newer version of Gavel has stored this event. Install that version on this computer.";
            case DISK ->
                "Gavel cannot read or write the event's data on this computer. Free some disk space, or allow writing to "
                        + SystemText.name(folder.path()) + "." + details;
            case PORT ->
                "Gavel cannot use this computer's network. Close other programs or restart the computer." + details;
            case REFUSED ->
                "The other computers have refused this one. Delete the event here, and join it again." + details;
            case TWIN -> TWIN;
            case CANNOT_SEND ->
                "This computer cannot send to the network. " + Firewalls.sendingAdvice(Computer.Platform.current());
            case UNKNOWN -> "A part of Gavel has stopped on this computer." + details;
        };
    }

    private static String diskSentence(long freeMb) {
        return "This computer's disk has only " + freeMb + " MB free. Delete some files or empty the recycle bin.";
    }

    /** A folder that does not exist yet will be on the disk of its nearest parent. */
    private static long freeMb(Path folder) {
        Path existing = folder;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            return Files.getFileStore(existing).getUsableSpace() / MB;
        } catch (IOException e) {
            return Long.MAX_VALUE; // The size is unknown, and a write that fails is reported anyway.
        }
    }

    /** Says why this computer has no address that others can reach. */
    static String noNetwork() {
        return BindAddress.lackOfIpv4("lan")
                .map(cause -> "Gavel needs IPv4, but " + cause + ".")
                .orElse(NO_NETWORK);
    }
}
