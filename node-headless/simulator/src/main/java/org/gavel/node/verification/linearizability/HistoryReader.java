package org.gavel.node.verification.linearizability;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.node.verification.linearizability.HistoryClock.RelativeTimes;
import org.gavel.node.verification.linearizability.HistoryEvent.Type;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;

/** Reads the lines of a history and joins calls with their answers, auction by auction. */
final class HistoryReader {
    /** About a gigabyte of operations in memory. */
    static final int LINES_MAX = 5_000_000;
    private static final int UNKNOWN_FIELDS_MAX = 100;

    /**
     * What one process has under way. Files know nothing of each other's processes, and may give them the same name.
     *
     * @param lost an 'info' said that nobody knows its end
     * @param sale what it says beside to a sale of many lots; else null
     */
    private record Open(String process, Op op, String auction, Uid client, long amountCents, int line, boolean lost, SaleArguments sale) { }

    /** The operations of one auction as they come in. */
    private static final class Draft {
        private Terms terms;
        private boolean isReserveHidden;
        private SaleRules sale;
        private final List<Operation> operations = new ArrayList<>();
    }

    /** By {@link #key}. */
    private final Map<String, Open> open = new LinkedHashMap<>();
    private final Map<String, Draft> drafts = new LinkedHashMap<>();
    private final ClientIds parties = new ClientIds();
    private final LineDetails notes = new LineDetails(parties);
    /** For each merged file, the number of its first line other than terms. */
    private final Map<HistoryFeed, Integer> firstTimedLines = new LinkedHashMap<>();
    private final Consumer<String> notices;
    private final Set<String> unknownFields = new HashSet<>();
    private int line;

    private HistoryReader(Consumer<String> notices) {
        this.notices = notices;
    }

    /**
     * @param sources one, or several that are merged by the times of their lines
     * @param notices hears what was left out or assumed
     */
    static List<AuctionHistory> read(List<HistorySource> sources, Consumer<String> notices) throws IOException, HistoryFormatException {
        HistoryReader reader = new HistoryReader(notices);
        List<HistoryFeed> feeds = new ArrayList<>();
        for (HistorySource source : sources) {
            HistoryFeed feed = new HistoryFeed(source, reader.parties);
            feeds.add(feed);
            reader.notes.addFeed(feed);
        }
        for (HistoryFeed feed = next(feeds); feed != null; feed = next(feeds)) {
            reader.take(feed, feeds.size() > 1);
            feed.advance();
        }
        reader.compareUnits(feeds);
        feeds.stream().filter(HistoryFeed::isUnfinished).forEach(f -> notices.accept("line " + f.line() + (f.name().isEmpty() ? "" : " of " + f.name())
            + ", the last one, is incomplete and was skipped"));
        return reader.end();
    }

    /** Whose event comes next. At the same time calls come before answers: nobody knows better, and then nothing is called wrong that may be right. */
    private static HistoryFeed next(List<HistoryFeed> feeds) {
        return feeds.stream().filter(f -> f.peek() != null).min(Comparator.comparingDouble(HistoryFeed::time)
            .thenComparing(f -> f.peek().type() != Type.INVOKE && f.peek().type() != Type.TERMS)).orElse(null);
    }

    private void take(HistoryFeed feed, boolean merged) throws HistoryFormatException {
        line = merged ? line + 1 : feed.line();
        if (line > LINES_MAX) {
            throw new HistoryFormatException(feed.name(), feed.line(), "a history can have at most " + LINES_MAX + " lines; check it in parts, auction by auction");
        }
        HistoryEvent event = feed.peek();
        notes.note(line, feed, event.time());
        event.value().unknown().stream().filter(name -> unknownFields.size() < UNKNOWN_FIELDS_MAX && unknownFields.add(name)).forEach(this::tellUnknown);
        try {
            if (merged && event.type() != Type.TERMS) {
                compareTime(feed, event);
            }
            switch (event.type()) {
                case TERMS -> onTerms(event);
                case INVOKE -> onInvoke(key(feed, event), event);
                default -> onReturn(key(feed, event), event);
            }
        } catch (MalformedException e) {
            throw new HistoryFormatException(feed.name(), feed.line(), e.getMessage(), e);
        }
    }

    private void tellUnknown(String field) {
        HistoryValue.meant(field).ifPresent(meant -> notices.accept(notes.place(line) + ": unknown field " + field + " was ignored; did you mean " + meant + "?"));
    }

    private void compareTime(HistoryFeed feed, HistoryEvent event) throws MalformedException {
        if (event.time() == null) {
            throw new MalformedException("its time is missing or cannot be read, and it is needed to merge several files; write \"time\":1766323987.123 or"
                + " \"time\":\"2026-12-21T14:03:07.123\"");
        }
        firstTimedLines.putIfAbsent(feed, feed.line());
        HistoryFeed timed = firstTimedLines.keySet().iterator().next();
        if (!timed.clock().hasOriginOf(feed.clock())) {
            throw new MalformedException("its time cannot be compared with those of " + timed.name() + "; use the same kind of timestamp in all files");
        }
    }

    /** Checks that relative times, which were merged as written, have the same unit in all files. */
    private void compareUnits(List<HistoryFeed> feeds) throws HistoryFormatException {
        Map<RelativeTimes, HistoryFeed> examples = new EnumMap<>(RelativeTimes.class);
        feeds.stream().filter(firstTimedLines::containsKey).forEach(feed -> examples.putIfAbsent(feed.clock().relativeTimes(), feed));
        HistoryFeed whole = examples.get(RelativeTimes.WHOLE);
        HistoryFeed seconds = examples.get(RelativeTimes.FRACTION_FIRST);
        HistoryFeed unclear = examples.get(RelativeTimes.FRACTION_LATER);
        if (whole != null && seconds != null) {
            throw new HistoryFormatException(whole.name(), firstTimedLines.get(whole), "its time cannot be compared with those of " + seconds.name()
                + ", because whole numbers count microseconds and numbers with fractions count seconds; write Unix times or whole microseconds in all files");
        }
        HistoryFeed clear = whole == null ? seconds : whole;
        if (clear != null && unclear != null) {
            notices.accept("the times of " + unclear.name() + " may count seconds or microseconds; they are assumed to have the same unit as those of " + clear.name());
        }
    }

    private static String key(HistoryFeed feed, HistoryEvent event) {
        return feed.name().isEmpty() ? event.process() : feed.name() + "/" + event.process();
    }

    private void onTerms(HistoryEvent event) throws MalformedException {
        Draft draft = draft(event.auction());
        Terms terms = Terms.of(event.value());
        SaleRules sale = SaleRules.of(event.value());
        boolean isHidden = event.value().flagOr(Terms.RESERVE_HIDDEN, false) && terms.reserveCents() == null;
        boolean agrees = draft.terms == null
            || (isHidden || draft.isReserveHidden ? draft.terms.withoutReserve().equals(terms.withoutReserve()) : draft.terms.equals(terms));
        if (draft.terms != null && !(agrees && Objects.equals(draft.sale, sale))) {
            throw new MalformedException("the terms of " + event.auction() + " differ from those on an earlier line");
        }
        if (draft.terms == null || !isHidden) {
            draft.terms = terms;
            draft.isReserveHidden = isHidden;
        }
        draft.sale = sale;
    }

    private void onInvoke(String key, HistoryEvent event) throws MalformedException {
        Open before = open.get(key);
        if (before != null && !before.lost()) {
            throw new MalformedException("process " + event.process() + " makes a new call while its call in " + notes.place(before.line())
                + " is unanswered; give each thread its own \"process\", and write a line of type info when a client gives up waiting");
        }
        if (before != null) {
            unanswered(before);
        }
        long amountCents = event.op().isBid() ? event.value().cents("amount") : 0;
        SaleArguments sale = event.op().isClerks() || event.value().has("paddle") || event.value().has("count")
                || event.value().has(SaleWord.BELOW_ASKING_FIELD) ? SaleArguments.of(event.value()) : null;
        open.put(key, new Open(event.process(), event.op(), event.auction(), event.client(), amountCents, line, false, sale));
        draft(event.auction());
    }

    private void onReturn(String key, HistoryEvent event) throws MalformedException {
        Open called = open.get(key);
        if (called == null && event.op() == Op.RESULT && event.type() == Type.OK) {
            // Who writes down only that the end was announced has listened for it from the beginning.
            called = new Open(event.process(), Op.RESULT, event.auction() == null ? HistoryEvent.THE_AUCTION : event.auction(),
                event.client() == null ? parties.of(event.process()) : event.client(), 0, 0, false, null);
        }
        if (called == null || event.op() != null && called.op() != event.op() || event.auction() != null && !called.auction().equals(event.auction())
            || event.client() != null && !called.client().equals(event.client())) {
            throw new MalformedException("process " + event.process() + " has an answer without a matching call; write a line of type invoke before each answer");
        }
        switch (event.type()) {
            case OK -> {
                open.remove(key);
                if (called.op() == Op.BLOCK) {
                    unanswered(called); // The ring answers a block before the auction learns of it.
                } else {
                    add(called, called.sale() == null ? null : called.sale().answeredBy(event.value()), Answer.of(called.op(), event.value()), line);
                }
            }
            case FAIL -> open.remove(key);
            // What it called may take effect at any later time.
            default -> open.put(key, new Open(called.process(), called.op(), called.auction(), called.client(), called.amountCents(), called.line(), true, called.sale()));
        }
    }

    private void unanswered(Open called) {
        if (called.op() != Op.RESULT) {
            add(called, called.sale(), null, Operation.NEVER);
        }
    }

    private void add(Open called, SaleArguments sale, Answer answer, int returnedAt) {
        draft(called.auction()).operations.add(
            new Operation(called.process(), called.op(), called.client(), called.amountCents(), answer, called.line(), returnedAt, sale));
    }

    /** Plain bids, and a sale to the highest of them, are right or wrong whatever the reserve is. */
    private static boolean dependsOnReserve(Operation operation) {
        Answer answer = operation.answer();
        boolean isUnsold = operation.op() == Op.RESULT && answer != null && !answer.sold() && !answer.cancelled();
        return isUnsold || operation.op() == Op.MAXIMUM || operation.op() == Op.BUY_NOW;
    }

    private Draft draft(String auction) {
        return drafts.computeIfAbsent(auction, a -> new Draft());
    }

    private List<AuctionHistory> end() {
        open.values().forEach(this::unanswered);
        List<AuctionHistory> histories = new ArrayList<>();
        drafts.forEach((auction, draft) -> {
            draft.operations.sort(Comparator.comparingInt(Operation::invokedAt));
            if (draft.sale != null) {
                histories.addAll(new SaleObjects(auction, draft.sale, draft.operations, lotsOf(auction), notes).histories());
            } else if (!isSale(AuctionHistory.saleOf(auction))) {
                boolean clerks = draft.operations.stream().anyMatch(o -> o.op().isClerks());
                boolean lacksReserve = draft.isReserveHidden && draft.operations.stream().anyMatch(HistoryReader::dependsOnReserve);
                histories.add(new AuctionHistory(auction, clerks || lacksReserve ? null : draft.terms, List.copyOf(draft.operations), notes, null, List.of()));
            }
        });
        return histories;
    }

    private boolean isSale(String auction) {
        return drafts.containsKey(auction) && drafts.get(auction).sale != null;
    }

    private Map<String, List<Operation>> lotsOf(String saleId) {
        Map<String, List<Operation>> lots = new LinkedHashMap<>();
        drafts.forEach((auction, draft) -> {
            if (auction.startsWith(saleId + "/")) {
                lots.computeIfAbsent(SaleArguments.key(auction.substring(saleId.length() + 1)), lot -> new ArrayList<>()).addAll(draft.operations);
            }
        });
        return lots;
    }
}
