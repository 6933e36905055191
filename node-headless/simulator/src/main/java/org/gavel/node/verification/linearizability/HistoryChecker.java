package org.gavel.node.verification.linearizability;

import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.verification.linearizability.AuctionVerdict.Verdict;
import org.gavel.node.verification.linearizability.HistoryEvent.Type;
import org.gavel.node.verification.linearizability.Linearizer.Deepest;
import org.gavel.node.verification.linearizability.Linearizer.End;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Json;

/** Judges histories, auction by auction: an auction's order is its own, so each may be judged alone (Herlihy and Wing, locality). */
public final class HistoryChecker {
    /** Configurations beyond one for each operation, before a search is given up: about 200 MB. */
    public static final long BUDGET = 1_000_000;
    private static final int SENTENCES_MAX = 20;
    /** Of one sale: each takes a while to be explained, and one mistake is in all of them. */
    private static final int WRONG_LOTS_MAX = 10;
    /** For each of some dozens of small searches, within a moment. */
    private static final long CORE_BUDGET = 2_000;

    private final long budget;

    /** @param budget configurations, beyond one for each operation, that one search may remember */
    public HistoryChecker(long budget) {
        this.budget = budget;
    }

    /**
     * @return one verdict for each auction of the history, in the order in which the history names them
     * @throws HistoryFormatException with a sentence that names the line, if it is no history
     */
    public List<AuctionVerdict> check(BufferedReader lines) throws IOException, HistoryFormatException {
        return check(List.of(new HistorySource("", lines)), notice -> { });
    }

    /**
     * The same for a history that is spread over several files, which are merged by the times of their lines.
     *
     * @param notices hears a sentence for whatever was left out
     */
    public List<AuctionVerdict> check(List<HistorySource> sources, Consumer<String> notices) throws IOException, HistoryFormatException {
        Map<String, List<AuctionVerdict>> verdicts = new LinkedHashMap<>();
        Set<String> exhausted = new HashSet<>();
        for (AuctionHistory history : HistoryReader.read(sources, notices)) {
            String sale = AuctionHistory.saleOf(history.auction());
            List<AuctionVerdict> known = verdicts.computeIfAbsent(sale, one -> new ArrayList<>());
            if (known.stream().filter(one -> !one.isOk()).count() < WRONG_LOTS_MAX) {
                known.add(check(history));
            } else if (exhausted.add(sale)) {
                notices.accept(WRONG_LOTS_MAX + " lots of " + sale + " have violations; the remaining lots were not checked");
            }
        }
        return verdicts.entrySet().stream().flatMap(sale -> ofSale(sale.getKey(), sale.getValue())).toList();
    }

    /** Of a sale that is right one verdict stands for all its lots; else each that is not has its own. */
    private static Stream<AuctionVerdict> ofSale(String saleId, List<AuctionVerdict> all) {
        List<String> unchecked = all.stream().flatMap(one -> one.unchecked().stream()).toList();
        List<AuctionVerdict> separate = all.stream().filter(one -> all.size() == 1 || !one.isOk()).toList();
        if (!separate.isEmpty()) {
            return Stream.concat(Stream.of(separate.get(0).withUnchecked(unchecked)), separate.stream().skip(1));
        }
        return Stream.of(new AuctionVerdict(saleId, Verdict.OK, all.stream().mapToInt(AuctionVerdict::operations).sum(), all.stream().mapToInt(AuctionVerdict::unanswered).sum(), "", 0,
            List.of(), null, unchecked));
    }

    AuctionVerdict check(AuctionHistory history) {
        if (history.operations().stream().noneMatch(Operation::isAnswered)) {
            // As where all was refused before it was sent, by a house that knows no such auction: there is nothing to explain.
            return verdict(history, Verdict.OK, "");
        }
        if (history.terms() == null) {
            String whose = AuctionHistory.saleOf(history.auction());
            boolean sale = !whose.equals(history.auction()) || history.operations().stream().anyMatch(o -> o.op().isClerks());
            return verdict(history, Verdict.UNKNOWN, "the history does not name the terms of " + (whose.equals(HistoryEvent.THE_AUCTION) ? "the auction" : whose)
                + ", so its answers cannot be checked; add a line such as " + termsExample(whose, sale));
        }
        // The claimed order first: it leaves the least to be tried, and if it explains everything, there is such an order.
        Search numbered = search(history, true);
        if (numbered.end == End.ORDERED) {
            return verdict(history, Verdict.OK, "");
        }
        Search free = search(history, false);
        if (free.end == End.IMPOSSIBLE) {
            String sentence = "no order of the operations explains the answers";
            return numbered.end == End.IMPOSSIBLE ? violation(history, numbered, true, sentence) : violation(history, free, false, sentence);
        }
        if (numbered.end == End.IMPOSSIBLE) {
            return violation(history, numbered, true, free.end == End.ORDERED ? "an order explains the answers, but not the order given by their sequence numbers"
                : "the order given by the sequence numbers does not explain the answers, and no other order was found");
        }
        return verdict(history, Verdict.UNKNOWN, "gave up after " + (budget + history.operations().size())
            + " configurations; try a larger --budget");
    }

    /** As a student's own auction would write it. */
    private static String termsExample(String auction, boolean sale) {
        return Json.object("type", Type.TERMS.word(), "auction", auction.equals(HistoryEvent.THE_AUCTION) ? null : auction, "way", sale ? SaleWay.LIVE.word() : null,
            "startPrice", sale ? null : 10, "increment", sale ? null : new BigDecimal("0.50")).toString();
    }

    /** A finished search with its rules. */
    private record Search(Linearizer<?> linearizer, End end) { }

    private Search search(AuctionHistory history, boolean numbered) {
        List<Operation> clock = history.sale() == null ? List.of(Operation.end()) : SequentialLot.clock(history.sale(), history.operations());
        List<Operation> operations = Stream.concat(clock.stream(), history.operations().stream().flatMap(o -> effects(o, history))).toList();
        SequentialObject<?> rules = history.sale() == null ? new SequentialAuction(history.terms(), numbered, operations) : new SequentialLot(history.sale(), numbered, operations);
        Linearizer<?> linearizer = new Linearizer<>(rules, operations, budget + operations.size());
        return new Search(linearizer, linearizer.run());
    }

    /** A block can take effect once for each maximum of its guest, because a maximum that was in flight is ended later. */
    private static Stream<Operation> effects(Operation operation, AuctionHistory history) {
        return operation.op() != Op.BLOCK ? Stream.of(operation)
            : history.operations().stream().filter(o -> o.op() == Op.MAXIMUM && o.client().equals(operation.client())).map(maximum -> operation);
    }

    /**
     * The shortest prefix that fails. What is answered in a prefix alone was wrong already if it fails; so prefixes fail from one line on,
     * which is found by halving. It is not before the line at which the whole search was stuck: up to there, that search had an order.
     */
    private AuctionVerdict violation(AuctionHistory history, Search whole, boolean numbered, String sentence) {
        Search failing = whole;
        int holds = whole.linearizer.deepest().line() - 1;
        int fails = lastLine(history);
        int step = 1;
        while (holds + 1 < fails) {
            int line = Math.min(holds + step, fails - 1);
            Search prefix = search(history.asOf(line), numbered);
            if (prefix.end == End.IMPOSSIBLE) {
                fails = line;
                failing = prefix;
                step = Math.max(1, (fails - holds) / 2);
            } else {
                // Given up: taken as if it held; then the prefix told is perhaps not the shortest, but it does fail.
                holds = line;
                step = failing == whole ? step * 2 : Math.max(1, (fails - holds) / 2);
            }
        }
        return new AuctionVerdict(history.auction(), Verdict.VIOLATION, history.operations().size(), unanswered(history), sentence, fails,
            sentences(failing, new OperationText(history.notes())), contradiction(history, fails, numbered), history.unchecked());
    }

    private Contradiction contradiction(AuctionHistory history, int fails, boolean numbered) {
        AuctionHistory failing = history.asOf(fails);
        Search before = search(history.asOf(fails - 1), numbered);
        MinimalConflict core = new MinimalConflict(h -> new HistoryChecker(Math.min(budget, CORE_BUDGET)).search(h, numbered).end == End.IMPOSSIBLE);
        return new ConflictContext(failing, new Explanation(history, failing, numbered, core).find(), before.end == End.ORDERED ? before.linearizer.order() : List.of()).show();
    }

    private static int lastLine(AuctionHistory history) {
        return history.operations().stream().filter(Operation::isAnswered).mapToInt(Operation::returnedAt).max().orElse(0);
    }

    private static List<String> sentences(Search failing, OperationText words) {
        Deepest deepest = failing.linearizer.deepest();
        List<String> sentences = new ArrayList<>();
        sentences.add("the longest valid order ends where " + failing.linearizer.deepestPoint(words) + "; these operations cannot come next:");
        deepest.stuck().stream().limit(SENTENCES_MAX).forEach(o -> sentences.add(sentence(o, words)));
        if (deepest.stuck().size() > SENTENCES_MAX) {
            sentences.add("and " + (deepest.stuck().size() - SENTENCES_MAX) + " more");
        }
        return List.copyOf(sentences);
    }

    private static String sentence(Operation operation, OperationText words) {
        Answer told = operation.answer();
        StringBuilder text = new StringBuilder(words.places(operation)).append(": ")
            .append(operation.op().word());
        if (operation.op().isBid()) {
            text.append(' ').append(Money.format(operation.amountCents()));
        }
        text.append(" by ").append(words.name(operation)).append(" (process ").append(operation.process()).append("), answered ")
            .append(told.toJson(operation.op()));
        return text.toString();
    }

    private static AuctionVerdict verdict(AuctionHistory history, Verdict verdict, String sentence) {
        return new AuctionVerdict(history.auction(), verdict, history.operations().size(), unanswered(history), sentence, 0, List.of(), null, history.unchecked());
    }

    private static int unanswered(AuctionHistory history) {
        return (int) history.operations().stream().filter(o -> !o.isAnswered()).count();
    }
}
