package org.gavel.node.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.EventProblem;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.PhotoCopies;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;

/** Describes an event's state to an organiser. The sentences name computers, and never nodes. */
public final class EventSentences {

    private EventSentences() {}

    /** Says in one sentence, without a full stop, which failures the event survives. */
    public static String of(Protection protection) {
        return headline(protection, "off or unreachable");
    }

    /** Says the same, but does not call a computer off that is known to be running. */
    public static String of(EventHealth health) {
        return isAwaitedOneRunning(health) ? headline(health.protection(), "not taking part") : of(health.protection());
    }

    private static String headline(Protection protection, String absence) {
        List<Computer> computers = protection.computers();
        String absent = names(computers) + (computers.size() == 1 ? " is " : " are ") + absence;
        String activity = protection.afterBidding() ? "the checkout" : "bidding";
        return switch (protection.kind()) {
            case PROTECTED -> "Protected: any one computer may fail";
            case STILL_PROTECTED -> absent + ": " + activity + " continues, and one more computer may fail";
            case PAGES_BLOCKED -> "Not protected: phones cannot reach " + names(computers);
            case COPYING -> "Not protected yet: " + progress(protection.photos());
            case JOINING -> "Not protected yet: waiting for " + names(computers) + " to catch up";
            case TWO_COMPUTERS -> "Two computers: if either fails, " + activity + " pauses";
            case ONLY_HERE -> "Runs on this computer only";
            case ONLY_THERE -> "Runs on " + names(computers) + " only";
            case CONNECTING -> "Connecting to the event…";
            case HANDING_OVER -> names(computers) + " is handing over its copies";
            case VULNERABLE ->
                absent + ": " + activity + " continues, but " + (computers.size() == 1 ? "a second" : "another")
                        + " failure would pause it";

            case BIDDING_PAUSED -> absent + ": " + activity + " is paused";
            case STRANDED -> "Too few computers have an intact copy: " + activity + " is paused";
            case NO_COPY -> "This computer has lost its copy of the event, or a part of it, and reaches no other";
            case RECONNECTING -> "The computers are reconnecting";
            case CUT_OFF -> "This computer reaches none of the others: " + activity + " is paused here";
            case SILENT -> "The event does not answer";
            case STOPPED -> "The event is not running on this computer";
        };
    }

    /** Says what would improve matters, or returns an empty string. */
    public static String advice(Protection protection) {
        return switch (protection.kind()) {
            case PROTECTED, CONNECTING -> "";
            case STILL_PROTECTED, VULNERABLE, BIDDING_PAUSED ->
                "Switch on " + names(protection.computers()) + ", and resume the event there. If it is running there,"
                        + " check the network, and that the firewalls there and here allow Gavel.";
            case PAGES_BLOCKED -> "Check that the firewall there allows Gavel.";
            case STRANDED -> "All computers are on, so the event can continue from the best copies that they have.";
            case NO_COPY ->
                "Resume the event on its other computers. If none is left, open a backup, or continue with what is left.";
            case COPYING ->
                protection.photos().isComplete() ? "This takes less than a minute." : "Leave all computers on.";
            case JOINING -> "This takes a few seconds while the event is running there.";
            case TWO_COMPUTERS -> "Add a third computer.";
            case ONLY_HERE, ONLY_THERE ->
                "One is enough to prepare. While guests bid, use three, so that one may fail.";
            case HANDING_OVER -> "Leave it on until it is no longer listed. If it is off already, remove it again.";
            case RECONNECTING -> "This takes up to half a minute.";
            case CUT_OFF ->
                "Resume the event on "
                        + protection.computers().stream().map(Computer::name).collect(Collectors.joining(" or "))
                        + ", until more than half of the computers run it. If they do, check the network, and that the"
                        + " firewalls allow Gavel.";
            case SILENT ->
                "It needs half a minute to start, or to move to another network. If it stays silent, check that this computer's firewall allows Gavel.";
            case STOPPED -> "Resume it on the Overview. Nothing has been lost.";
        };
    }

    /** Says what would improve matters on the computer that sees this. */
    public static String advice(EventHealth health) {
        List<Computer> awaited = health.protection().computers();
        if (health.nextStep() == NextStep.REPLACE) {
            return "If " + names(awaited) + " is another computer, resume the event there. If this one was "
                    + names(awaited) + " or takes its place, say so.";
        }
        String remedy = isAwaitedOneRunning(health) ? String.join(" ", remedies(health)) : advice(health.protection());
        return health.nextStep() == NextStep.GIVE_UP ? withoutVote(health) + remedy : remedy;
    }

    private static boolean isAwaitedOneRunning(EventHealth health) {
        return health.computers().stream()
                .filter(row -> health.protection().computers().contains(row.computer()))
                .anyMatch(
                        row -> row.state() == ComputerState.OTHER_VERSION || row.state() == ComputerState.NOT_STORING);
    }

    /** Explains why the computers that are on may be too few, although they are most of them. */
    private static String withoutVote(EventHealth health) {
        List<Computer> refilling = health.computers().stream()
                .filter(row -> row.state() == ComputerState.REFILLING)
                .map(EventHealth.Row::computer)
                .toList();
        return refilling.isEmpty()
                ? ""
                : names(refilling) + " may lack the latest bids, and " + (refilling.size() == 1 ? "does" : "do")
                        + " not count yet. ";
    }

    /** Returns the label of the button for a step, or an empty string if there is no step. */
    public static String button(EventHealth health) {
        List<Computer> off = health.protection().computers();
        return switch (health.nextStep()) {
            case NONE -> "";
            case GIVE_UP -> (off.size() == 1 ? "It" : "They") + " will not come back…";
            case REPLACE -> "This computer replaces " + names(off) + "…";
            case CONTINUE -> "Continue with what is left…";
        };
    }

    /** Names a computer's state in a few words. */
    public static String of(ComputerState state) {
        return switch (state) {
            case CONNECTED -> "Connected";
            case REFILLING -> "Waiting for its copy";
            case NOT_STORING -> "Not storing";
            case OTHER_VERSION -> "Another version";
            case OFF -> "Not connected";
        };
    }

    /** Says what to do about each computer that does not take part. */
    private static List<String> remedies(EventHealth health) {
        return health.computers().stream()
                .flatMap(row -> switch (row.state()) {
                    case NOT_STORING ->
                        Stream.of(
                                row.computer().name()
                                        + " answers, but does not store the bids. Stop the event there, check its disk, and resume it.");
                    case OTHER_VERSION ->
                        Stream.of(row.computer().name()
                                + " runs another version of Gavel, and is ignored. Install the same version on all computers,"
                                + " and then stop and resume the event on each one that you have changed.");
                    case OFF -> Stream.of("Switch on " + row.computer().name() + ", and resume the event there.");
                    case CONNECTED, REFILLING -> Stream.<String>empty();
                })
                .toList();
    }

    /** Returns the sentence, followed by the advice. */
    public static String withAdvice(Protection protection) {
        return (of(protection) + ". " + advice(protection)).strip();
    }

    /** Describes a problem and its remedy. */
    public static String of(EventProblem problem) {
        if (problem instanceof EventProblem.PageBlocked blocked) {
            String name = blocked.computer().name();
            return "Phones cannot reach " + name + ". To let them through, "
                    + Firewalls.advice(blocked.computer().platform(), name) + ".";
        } else if (problem instanceof EventProblem.PrintedAddressGone gone) {
            return "The printed cards and posters lead to " + gone.url().replaceFirst("^http://", "")
                    + ", which no computer has now. Switch that computer on, or print them again on this network.";
        }
        return "Another computer runs this event separately, because one of them was removed while it was in use."
                + " Save the results on both, and stop the event on one.";
    }

    /** Says which computers an erasure has missed and what to do about them, in one paragraph for each kind. */
    public static List<String> of(StrayCopies copies) {
        List<String> paragraphs = new ArrayList<>();
        if (!copies.unreached().isEmpty()) {
            paragraphs.add("Gavel did not reach " + names(copies.unreached())
                    + ". Resume the event there, and erase the names again.");
        }
        if (!copies.removed().isEmpty()) {
            paragraphs.add("Gavel cannot reach " + list(copies.removed()) + ", which "
                    + (copies.removed().size() == 1 ? "was" : "were")
                    + " removed while off. Delete the event there, unless you have done so.");
        }
        return paragraphs;
    }

    /** Says, of an event that was restored from a backup, where else its names are. */
    public static Optional<String> original(String eventName) {
        return RestoredName.suffix(eventName).isEmpty()
                ? Optional.empty()
                : Optional.of("This event was restored from a backup. The original keeps its names and five words until"
                        + " you delete it on each computer that had it.");
    }

    /** Says what the deletion of an event destroys on this computer, and what it leaves. */
    public static String deletion(SavedEvent event) {
        return (event.runsNodes()
                        ? "This stops the event on this computer, and deletes its sales, photos, guests, bills and five words here."
                        : "This computer forgets the event and its five words, and deletes any copy that it has.")
                + " This cannot be undone. Backups, saved files and any copies on other computers stay, but this copy may be the only one."
                + original(event.name()).map(" "::concat).orElse("");
    }

    /** Introduces the passphrase, which is shown for the last time before an event is deleted. */
    public static String keepPassphrase() {
        return "The event's backups open only with its five words, so write them down first:";
    }

    /** Lists computers, such as "Desk 1, Desk 2 and Stage". */
    public static String names(List<Computer> computers) {
        return list(computers.stream().map(Computer::name).toList());
    }

    /** Joins any number of names. */
    public static String list(List<String> names) {
        int last = names.size() - 1;
        return last <= 0
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    private static String progress(PhotoCopies photos) {
        return photos.isComplete()
                ? "the event is being copied"
                : photos.copied() + " of " + Plurals.count(photos.total(), "photo") + " copied";
    }
}
