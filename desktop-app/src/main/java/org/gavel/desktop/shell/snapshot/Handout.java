package org.gavel.desktop.shell.snapshot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.explain.ElectionMessage.Kind;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.gavel.protocol.wire.ElectionRecord.Part;

/**
 * The words of the handout on one election. They come from the election alone, so they do not change when the cluster
 * does. It does not use JavaFX.
 */
public record Handout(Election election) {
    /**
     * A member of the group's ring.
     *
     * @param note its part, unless it is an ordinary candidate
     * @param isSkipped true if the winning token did not pass through it
     */
    public record Seat(Uid uid, String name, String note, boolean isSkipped) {}

    /**
     * One message in the table.
     *
     * @param heading begins an attempt if there were several, and is otherwise empty
     * @param isWinners true if the message carries the winner's ID
     */
    public record Row(
            int number,
            ElectionMessage message,
            String heading,
            String route,
            String content,
            String fate,
            boolean isWinners) {}

    ElectionAccount account() {
        return election.account();
    }

    String name(Uid node) {
        return node.isNobody() ? "unknown" : election.names().getOrDefault(node, node.shortForm());
    }

    private String office() {
        return account().isOfRing() ? "manager" : "auctioneer";
    }

    public String headline() {
        String former = name(account().former());
        String leader = name(account().leader());
        return switch (account().cause()) {
            case FIRST -> leader + " is the first " + office();
            case ITSELF -> leader + " was re-elected " + office();
            case ENDED ->
                former + (account().shutDown() ? " shut down" : " crashed") + ", and " + leader + " took over";
            case SILENT -> former + " stopped responding, and " + leader + " took over";
            case YIELDED -> former + " stepped down, and " + leader + " took over";
            case UNKNOWN -> leader + " took over";
        };
    }

    public String summary() {
        int candidates = account().candidates().size();
        ElectionMessages lcr = account().lcr();
        List<String> sentences = new ArrayList<>();
        if (candidates > 0) {
            sentences.add(name(account().leader())
                    + (candidates == 1
                            ? " was the only candidate."
                            : " had the highest ID of the " + candidates + " candidates."));
        }
        sentences.add(
                lcr.all().isEmpty()
                        ? "No message of LCR is known."
                        : "LCR sent " + lcr.figure() + (lcr.all().size() == 1 ? " message: " : " messages: ")
                                + Plurals.count(lcr.count(Kind.TOKEN), "token") + " and "
                                + Plurals.count(lcr.count(Kind.ANNOUNCEMENT), "announcement") + ".");
        if (!lcr.isWhole() && !lcr.all().isEmpty()) {
            sentences.add(whyNotWhole());
        }
        if (account().cause() != Cause.FIRST && account().cause() != Cause.UNKNOWN) {
            sentences.add("The change took " + account().time().total() + ".");
        }
        if (isWithoutLoss()) {
            sentences.add("No bid was lost.");
        }
        return String.join(" ", sentences);
    }

    private String whyNotWhole() {
        if (!account().lcr().hasFinishedLap(account().leader())) {
            return "The announcement is not known to have finished its lap.";
        }
        return account().lcr().missingCount() > 0
                ? "Some events did not reach the app."
                : "A node that dropped out, or that knew another ring, may have sent more.";
    }

    private boolean isWithoutLoss() {
        return !account().isOfRing()
                && account().cause() != Cause.FIRST
                && account().lost() == 0
                && !account().forgotten();
    }

    /** Returns the group's ring at the election, beginning with the winner. */
    public List<Seat> seats() {
        List<Uid> ring = new ArrayList<>(account().lcr().ring().keySet());
        Collections.rotate(ring, -Math.max(0, ring.indexOf(account().leader())));
        return ring.stream().map(this::seat).toList();
    }

    private Seat seat(Uid node) {
        Part part = account().lcr().ring().get(node);
        String note =
                switch (part) {
                    case CANDIDATE -> node.equals(account().leader()) ? "the winner" : "";
                    case RELAY -> "no candidate";
                    case DEAD ->
                        node.equals(account().former())
                                ? "old " + office() + ", skipped"
                                : hasSent(node) ? "failed meanwhile" : "down, skipped";
                    case SILENT -> "no answer, skipped";
                    case AHEAD -> "refused, skipped";
                };
        return new Seat(node, name(node), note, part != Part.CANDIDATE && part != Part.RELAY);
    }

    /** Returns the nodes that sent a token of the first attempt before any had reached them, by their IDs. */
    public List<Uid> starters() {
        List<ElectionMessage> tokens = account().lcr().all().stream()
                .filter(message -> message.kind() == Kind.TOKEN && message.sending() != null)
                .toList();
        return tokens.stream()
                .filter(token -> token.epoch() == tokens.get(0).epoch())
                .filter(token -> tokens.stream()
                        .noneMatch(earlier -> earlier.receipt() != null
                                && earlier.to().equals(token.from())
                                && earlier.receipt().logicalTime()
                                        < token.sending().logicalTime()))
                .map(ElectionMessage::from)
                .distinct()
                .sorted()
                .toList();
    }

    /** Says who starts, which a student needs in order to work out the messages. */
    public String start() {
        List<String> names = starters().stream().map(this::name).toList();
        if (names.isEmpty()) {
            return "The app does not know who started, so assume that all candidates do.";
        }
        boolean isRepeated = account().lcr().all().stream()
                        .map(ElectionMessage::epoch)
                        .distinct()
                        .count()
                > 1;
        return listed(names) + (names.size() == 1 ? " starts" : " start") + " the election."
                + (names.size() < account().candidates().size()
                        ? " Any other node waits until a token reaches it."
                        : "")
                + (isRepeated ? " Work out only its first attempt." : "");
    }

    private static String listed(List<String> names) {
        int last = names.size() - 1;
        return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    private boolean hasSent(Uid node) {
        return account().lcr().all().stream().anyMatch(message -> message.from().equals(node));
    }

    public List<Row> rows() {
        List<ElectionMessage> all = account().lcr().all();
        List<Long> epochs = all.stream().map(ElectionMessage::epoch).distinct().toList();
        Set<List<Object>> sent = new HashSet<>();
        List<Row> rows = new ArrayList<>();
        for (ElectionMessage message : all) {
            boolean begins = epochs.size() > 1
                    && (rows.isEmpty() || all.get(rows.size() - 1).epoch() != message.epoch());
            boolean repeats = !message.isMissing()
                    && !sent.add(List.of(message.epoch(), message.kind(), message.carries(), message.from()));
            rows.add(new Row(
                    rows.size() + 1,
                    message,
                    begins ? heading(epochs.indexOf(message.epoch()), epochs) : "",
                    message.from().isNobody() && message.to().isNobody()
                            ? "unknown"
                            : name(message.from()) + ", " + name(message.to()),
                    content(message) + (repeats ? ", repeated" : ""),
                    fate(message),
                    message.carries().equals(account().leader())));
        }
        return rows;
    }

    private String heading(int attempt, List<Long> epochs) {
        String heading = "Attempt " + (attempt + 1) + ", for epoch " + epochs.get(attempt);
        return attempt == 0
                ? heading
                : heading
                        + account().lcr().all().stream()
                                .filter(message -> message.epoch() == epochs.get(attempt - 1)
                                        && message.kind() == Kind.TOKEN
                                        && message.fate() == ElectionMessage.Fate.RETURNED)
                                .map(message -> ", because " + name(message.to()) + " did not take office")
                                .findFirst()
                                .orElse(", because nobody took office");
    }

    private static String content(ElectionMessage message) {
        if (message.carries().isNobody()) {
            return message.isMissing() ? "Unknown" : "Empty token";
        }
        return (message.kind() == Kind.TOKEN ? "Token " : "Elected ")
                + message.carries().shortForm();
    }

    private String fate(ElectionMessage message) {
        return switch (message.fate()) {
            case FORWARDED -> "forwarded";
            case DISCARDED -> "discarded: " + whyDiscarded(message);
            case RETURNED ->
                message.kind() == Kind.ANNOUNCEMENT
                        ? "back at its sender"
                        : "own ID: " + name(message.to()) + (isWinningReturn(message) ? " wins" : " is nominated");
            case SKIPPED -> "lost: receiver skipped";
            case NO_RECEIPT -> "no receipt known";
            case MISSING -> "events missing";
        };
    }

    /** An earlier nominee has not found a quorum of promises. */
    private boolean isWinningReturn(ElectionMessage message) {
        return winningReturn().filter(message::equals).isPresent();
    }

    /** Returns the hop that brought the winner's token back for the last time, if its receipt is known. */
    Optional<ElectionMessage> winningReturn() {
        return account().lcr().all().stream()
                .filter(message -> message.kind() == Kind.TOKEN
                        && message.fate() == ElectionMessage.Fate.RETURNED
                        && message.to().equals(account().leader()))
                .reduce((first, second) -> second);
    }

    private String whyDiscarded(ElectionMessage message) {
        TraceEvent receipt = message.receipt();
        if (message.kind() == Kind.ANNOUNCEMENT) {
            return "seen before";
        } else if (receipt.isDiscard(Discard.CANDIDATE_DEAD)) {
            return "its node is down";
        } else if (receipt.isDiscard(Discard.OWN_ID_HIGHER)) {
            return (message.carries().isNobody() ? "replaced by " : "below ")
                    + message.to().shortForm();
        }
        Uid highest = account().lcr().all().stream()
                .filter(other -> other.sending() != null
                        && other.from().equals(message.to())
                        && other.epoch() == message.epoch()
                        && other.sending().logicalTime() < receipt.logicalTime())
                .map(ElectionMessage::carries)
                .max(Comparator.naturalOrder())
                .orElse(null);
        if (highest == null || highest.compareTo(message.carries()) < 0) {
            return "superseded";
        }
        return highest.equals(message.carries()) ? "seen before" : "below " + highest.shortForm();
    }

    /** Returns the nodes other than the winner whose promises made its quorum, as far as they are known. */
    List<Uid> promisers() {
        return promised().map(event -> event.facts().parties()).orElse(List.of()).stream()
                .filter(node -> !node.equals(account().leader()))
                .toList();
    }

    private Optional<TraceEvent> promised() {
        return election.events().stream()
                .filter(event -> event.is(TraceKind.PROMISED)
                        && event.node().equals(account().leader())
                        && event.epoch() == account().epoch())
                .findFirst();
    }

    boolean hasSuspected(Uid node) {
        return election.events().stream()
                        .anyMatch(event ->
                                event.is(TraceKind.SUSPECTED) && event.node().equals(node))
                && !account().isVoluntary();
    }

    String closingTitle() {
        return isWithoutLoss() ? "Why no bid was lost" : "Promises and log";
    }

    public String closing() {
        String leader = name(account().leader());
        List<String> names = Stream.concat(
                        Stream.of(leader), promisers().stream().map(this::name))
                .toList();
        String promises = names.size() == 1
                ? leader + " got a quorum of promises for epoch " + account().epoch() + "."
                : listed(names)
                        + " promised epoch " + account().epoch()
                        + ". They are a quorum, which is a majority of the nodes that vote.";
        long lastIndex = promised().map(event -> event.facts().index()).orElse(0L);
        String log = account().cause() == Cause.FIRST
                ? " There was no earlier log to adopt."
                : " " + leader + " adopted the most up-to-date of their logs"
                        + (lastIndex > 0 ? ", which ends with entry " + lastIndex : "")
                        + (account().time().mayEndLater()
                                ? "."
                                : ", and served once a quorum had stored its own first entry, the no-op.");
        return "LCR only nominates a node. To lead for a numbered term, called an epoch, it needs promises. " + promises
                + log + losses();
    }

    private String losses() {
        if (isWithoutLoss()) {
            return " Every accepted bid is stored by a quorum, and any two quorums share a node, so that log had them all.";
        } else if (account().isOfRing() || account().lost() <= 0 && !account().forgotten()) {
            return "";
        }
        return account().lost() > 0
                ? " It lacks " + account().lost() + " of the committed entries."
                : " Bids that only the removed machines had are lost.";
    }
}
