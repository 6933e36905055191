package org.gavel.protocol.auction.history;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryPeople;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.codec.Varints;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;

/**
 * The history of one auction, as part of its replicated state and later of the ring's (rules.md).
 *
 * <p>A bidder's new name applies to all of that bidder's lines. A line's author keeps the name in the command.
 *
 * <p>The {@code go-on} that upgrades a running sale carries the auctioneer's history, because the replicas' old logs
 * may begin at different entries.
 *
 * <p>A node's snapshot and a backup contain the history, but a client's snapshot does not. The ring stores it in the
 * same entry as the result ({@code HistoryArchive}), without the amounts of maxima. A web node or the command
 * {@code bid} reports a bid that came after the end to the ring.
 *
 * <p>The auctioneer, or after the end the manager, sends the newest page of a range. A client follows by asking for
 * what came later, and starts again if the page's revision shows that earlier lines have changed. Without an
 * auctioneer, the most advanced replica answers, and the page says that it is provisional.
 *
 * <p>The node that answers adds the ledger's corrections and voids as lines ({@code CorrectionLines}), unless it is
 * outside the ring. Only the staff get their authors and reasons.
 */
public final class BidHistory {

    public static final int LOT_LINES = 1_000;

    /** These take about 1.2 MB, so a history and the largest result fit into one message. */
    public static final int LINES = 100_000;

    public static final int LOT_REFUSALS = 200;
    public static final int REFUSALS = 10_000;

    /** After this many new people, those who have no line any more are forgotten. */
    private static final int NEW_PEOPLE_MAX = 2 * Bidders.PARTICIPANTS_MAX;

    private static final int FORMAT = 1;
    /** This format ends with each lot's {@link ReplayNotes}. Only a running sale has any. */
    private static final int FORMAT_WITH_NOTES = 2;
    /** In this format, the notes are followed by the places of each lot's bids below the asking price. */
    private static final int FORMAT_WITH_BIDS_BELOW_ASKING = 3;

    private final LineTable accepted = new LineTable(LOT_LINES, LINES);
    private final LineTable refused = new LineTable(LOT_REFUSALS, REFUSALS);
    private HistoryPeople people = new HistoryPeople();
    private long peopleInUse;
    private long seq;
    private long revision;

    /** The wall clock at auction time 0, as the last stamp has implied it, or 0. */
    private long originMs;

    /** The seller and the clerks of an auction that is over. */
    private List<Uid> staff = List.of();

    // ---------------------------------------------------------------- recording

    public void add(HistoryLine line) {
        seq = Math.max(seq, line.seq());
        if ((line.kind().isRefusal() ? refused : accepted).add(line, people)) {
            revision++;
        }
        if (people.size() > peopleInUse + NEW_PEOPLE_MAX) {
            forgetUnusedPeople();
        }
    }

    private void forgetUnusedPeople() {
        people = new HistoryPeople();
        lots().forEach(lot -> lot.moveTo(people));
        peopleInUse = people.size();
    }

    void rename(Person person) {
        revision += people.update(person) ? 1 : 0;
    }

    /** Returns the lines of a lot, without its refusals. */
    public Optional<LotLines> find(String lot) {
        return accepted.find(lot);
    }

    /** Lets a function strike or insert lines of a lot. */
    void rewrite(String lot, UnaryOperator<List<HistoryLine>> change) {
        find(lot).ifPresent(stored -> {
            List<HistoryLine> before = stored.lines();
            List<HistoryLine> after = change.apply(before);
            if (!after.equals(before)) {
                stored.rewrite(after);
                revision++;
            }
        });
    }

    /** Returns the notes of a lot, for a command whose line follows. */
    ReplayNotes notesOf(String lot) {
        return accepted.open(lot, people).notes();
    }

    public void setUnrecorded(String lot, long bids) {
        accepted.open(lot, people).setUnrecorded(bids);
    }

    void setClock(long auctionTimeMs, long wallClockMs) {
        originMs = wallClockMs - auctionTimeMs;
    }

    OptionalLong wallClockAt(long auctionTimeMs) {
        return originMs == 0 ? OptionalLong.empty() : OptionalLong.of(originMs + auctionTimeMs);
    }

    /** Forgets the amounts of all maxima and the notes for a replay, which nothing needs after the end. */
    void finish(List<Uid> sellerAndClerks) {
        staff = List.copyOf(sellerAndClerks);
        accepted.all().forEach(lot -> lot.setNotes(new ReplayNotes()));
        accepted.all()
                .forEach(lot -> rewrite(
                        lot.lot(),
                        lines -> lines.stream().map(HistoryLine::withoutSecret).toList()));
    }

    // ---------------------------------------------------------------- after the end

    /** Returns true if the lot has been offered, and this attempt is not listed yet. */
    public boolean lacks(LateBid bid) {
        Optional<LotLines> lot = find(bid.lot());
        return lot.isPresent()
                && refused.find(bid.lot()).stream()
                        .flatMap(stored -> stored.lines().stream())
                        .noneMatch(line -> line.seq() > lot.get().lastSeq()
                                && line.bidder().id().equals(bid.bidder().id())
                                && line.amountCents() == bid.amountCents());
    }

    public void addLate(LateBid bid, long atMs) {
        if (lacks(bid)) {
            add(bid.toLine(seq + 1, atMs, find(bid.lot()).orElseThrow().lot()));
        }
    }

    /** Drops the oldest outbid lines and refusals beyond these numbers. */
    public void trimTo(int lines, int refusals) {
        if (accepted.trimTo(lines) | refused.trimTo(refusals)) {
            forgetUnusedPeople();
            revision++;
        }
    }

    /** Replaces all names, and removes the clerks' remarks, which may mention some. */
    public void eraseNames(Function<Person, String> pseudonym) {
        people.renameAll(pseudonym);
        lots().forEach(lot -> lot.replace(lot.lines().stream()
                .map(line -> line.withReason(
                        new Reason(line.reason().code(), line.reason().arguments(), "")))
                .toList()));
        revision++;
    }

    public boolean wasStaff(Uid client) {
        return staff.contains(client);
    }

    // ---------------------------------------------------------------- reading

    /** Returns the place of the newest line. */
    public long seq() {
        return seq;
    }

    /** Returns the number of lines other than refusals. */
    public int size() {
        return accepted.size();
    }

    public int refusals() {
        return refused.size();
    }

    /** Returns the place in the order up to which lines of this lot may be gone, or 0. */
    public long gapSeq(String lot) {
        return find(lot).map(LotLines::gapSeq).orElse(0L);
    }

    /** Returns true if the last bid of this amount on a lot has been taken back since. */
    public boolean hasStruck(String number, long cents) {
        return find(number).stream()
                .flatMap(lot -> lot.lines().stream())
                .filter(line -> (line.kind() == HistoryLine.Kind.BID || line.kind() == HistoryLine.Kind.PURCHASE)
                        && line.amountCents() == cents)
                .reduce((earlier, later) -> later)
                .filter(HistoryLine::struck)
                .isPresent();
    }

    /**
     * Returns the amount of the bid or purchase that somebody typed in this entry. It returns nothing if the entry set
     * a maximum, or if it has been taken back.
     */
    public OptionalLong typedCents(String number, long entryIndex) {
        return find(number).stream()
                .flatMap(lot -> lot.lines().stream())
                .filter(line ->
                        line.seq() == entryIndex && !line.struck() && line.source() != HistoryLine.Source.MAXIMUM)
                .filter(line -> line.kind() == HistoryLine.Kind.BID || line.kind() == HistoryLine.Kind.PURCHASE)
                .mapToLong(HistoryLine::amountCents)
                .findFirst();
    }

    /** Returns all lines in their order. While the auction runs, they include the secret amounts of maxima. */
    public List<HistoryLine> lines() {
        return lots().flatMap(lot -> lot.lines().stream())
                .sorted(Comparator.comparingLong(HistoryLine::seq))
                .toList();
    }

    private Stream<LotLines> lots() {
        return Stream.concat(accepted.all().stream(), refused.all().stream());
    }

    /**
     * Answers a query.
     *
     * @param lineage tells this history from others of the same auction, such as that before a recovery
     */
    public HistoryPage page(HistoryQuery query, Uid reader, boolean isStaff, HistoryPage.Status status, long lineage) {
        List<LotLines> ofBids = selected(accepted, query);
        List<LotLines> all = Stream.concat(ofBids.stream(), selected(refused, query).stream())
                .toList();
        List<LineBlock> blocks = all.stream()
                .filter(lot -> lot.lastSeq() > query.afterSeq())
                .flatMap(LotLines::blocks)
                .filter(block -> block.overlaps(query))
                .toList();
        List<HistoryLine> lines =
                newest(blocks, query.limit(), block -> visible(block.lines(), reader, isStaff).stream()
                        .filter(line -> line.seq() > query.afterSeq() && line.seq() < query.beforeSeq())
                        .toList());
        int first = Math.max(0, lines.size() - query.limit());
        while (first > 0 && lines.get(first - 1).seq() == lines.get(first).seq()) {
            first--;
        }
        return new HistoryPage(
                query,
                isStaff
                        ? lines.subList(first, lines.size())
                        : withPublicAmounts(lines.subList(first, lines.size()), reader),
                first > 0,
                seq,
                lineage + 2 * revision + (isStaff ? 1 : 0),
                (isStaff ? all : ofBids).stream().mapToLong(LotLines::dropped).sum(),
                ofBids.stream().mapToLong(LotLines::unrecorded).sum(),
                status,
                OptionalLong.empty());
    }

    /**
     * Decodes blocks, the newest first, until it has a whole page and an earlier line. Returns their lines in order.
     */
    private static List<HistoryLine> newest(
            List<LineBlock> blocks, int limit, Function<LineBlock, List<HistoryLine>> decode) {
        List<LineBlock> newestFirst = new ArrayList<>(blocks);
        newestFirst.sort(Comparator.comparingLong(LineBlock::lastSeq).reversed());
        Map<LineBlock, List<HistoryLine>> decoded = new HashMap<>();
        PriorityQueue<Long> seqsOfPage = new PriorityQueue<>();
        long earliestSeq = Long.MAX_VALUE;
        for (LineBlock block : newestFirst) {
            if (seqsOfPage.size() == limit && Math.max(earliestSeq, block.lastSeq()) < seqsOfPage.element()) {
                break;
            }
            for (HistoryLine line : decoded.computeIfAbsent(block, decode)) {
                seqsOfPage.add(line.seq());
                if (seqsOfPage.size() > limit) {
                    earliestSeq = Math.min(earliestSeq, seqsOfPage.remove());
                }
            }
        }
        return blocks.stream()
                .filter(decoded::containsKey)
                .flatMap(block -> decoded.get(block).stream())
                .sorted(Comparator.comparingLong(HistoryLine::seq))
                .toList();
    }

    private static List<LotLines> selected(LineTable table, HistoryQuery query) {
        return query.lot().isEmpty()
                ? List.copyOf(table.all())
                : table.find(query.lot()).stream().toList();
    }

    /** The line of an undo names the amount that it took back, which others may see only if that bid is public. */
    private List<HistoryLine> withPublicAmounts(List<HistoryLine> lines, Uid reader) {
        Map<String, Map<Amount, Boolean>> isPublic = new HashMap<>();
        return lines.stream()
                .map(line -> line.kind() == HistoryLine.Kind.UNDO
                                && line.amountCents() > 0
                                && (reader.isNobody() || !line.bidder().id().equals(reader))
                                && !isPublic.computeIfAbsent(line.lot(), this::publicity)
                                        .getOrDefault(Amount.of(line), false)
                        ? line.withoutAmount()
                        : line)
                .toList();
    }

    private record Amount(Uid bidder, long cents) {
        static Amount of(HistoryLine line) {
            return new Amount(line.bidder().id(), line.amountCents());
        }
    }

    /** Returns for each amount of each bidder whether all its lines are public. */
    private Map<Amount, Boolean> publicity(String number) {
        return find(number).stream()
                .flatMap(lot -> lot.lines().stream())
                .filter(line -> line.kind() != HistoryLine.Kind.UNDO)
                .collect(Collectors.toMap(Amount::of, line -> !line.isPrivate(), Boolean::logicalAnd));
    }

    /** To a rival, the bid that a new maximum places must look like a plain one. */
    private static List<HistoryLine> visible(List<HistoryLine> lines, Uid reader, boolean isStaff) {
        List<HistoryLine> shown = new ArrayList<>(lines.size());
        HistoryLine hidden = null;
        for (HistoryLine line : lines) {
            if (isStaff || !reader.isNobody() && line.bidder().id().equals(reader)) {
                shown.add(line.withoutSecret());
            } else if (line.isPrivate()) {
                hidden = line.kind() == HistoryLine.Kind.BID ? hidden : line;
            } else {
                boolean isOfHidden = hidden != null
                        && hidden.seq() == line.seq()
                        && hidden.bidder().equals(line.bidder());
                shown.add(isOfHidden ? line.withSource(hidden.source()) : line);
            }
        }
        return shown;
    }

    // ---------------------------------------------------------------- storing

    /** Returns the history in Base64. */
    public String encode() {
        int format = oldestSufficientFormat();
        Varints out = new Varints()
                .put(format)
                .put(seq)
                .put(revision)
                .put(originMs)
                .put(peopleInUse)
                .put(staff.size());
        staff.forEach(id -> out.put(id.value()));
        people.write(out);
        accepted.write(out);
        refused.write(out);
        if (format >= FORMAT_WITH_NOTES) {
            accepted.all().forEach(lot -> lot.notes().write(out));
        }
        if (format >= FORMAT_WITH_BIDS_BELOW_ASKING) {
            accepted.all().forEach(lot -> lot.notes().writeBidsBelowAsking(out));
        }
        return out.toBase64();
    }

    private int oldestSufficientFormat() {
        if (accepted.all().stream().anyMatch(lot -> lot.notes().hasBidsBelowAsking())) {
            return FORMAT_WITH_BIDS_BELOW_ASKING;
        }
        return accepted.all().stream().allMatch(lot -> lot.notes().isEmpty()) ? FORMAT : FORMAT_WITH_NOTES;
    }

    /** Encodes a copy that is shortened as far as necessary, which takes very many long remarks or names. */
    public String encodeWithin(int charsMax) {
        String encoded = encode();
        for (int lines = size(); encoded.length() > charsMax && lines > 0; ) {
            lines = lines * 2 / 3;
            BidHistory copy =
                    read(new Varints.Reader(ByteBuffer.wrap(Base64.getDecoder().decode(encoded))));
            copy.trimTo(lines, lines / (LINES / REFUSALS));
            encoded = copy.encode();
        }
        return encoded;
    }

    public static BidHistory decode(String encoded) throws MalformedException {
        return Varints.parse(encoded, BidHistory::read);
    }

    private static BidHistory read(Varints.Reader in) {
        long format = in.number();
        if (format < FORMAT || format > FORMAT_WITH_BIDS_BELOW_ASKING) {
            throw new IllegalArgumentException("it has an unknown format");
        }
        BidHistory read = new BidHistory();
        read.seq = in.number();
        read.revision = in.number();
        read.originMs = in.number();
        read.peopleInUse = in.number();
        read.staff = in.list(() -> new Uid(in.number()));
        read.people = HistoryPeople.read(in);
        read.accepted.read(in, read.people);
        read.refused.read(in, read.people);
        if (format >= FORMAT_WITH_NOTES) {
            read.accepted.all().forEach(lot -> lot.setNotes(ReplayNotes.read(in)));
        }
        if (format >= FORMAT_WITH_BIDS_BELOW_ASKING) {
            read.accepted.all().forEach(lot -> lot.notes().readBidsBelowAsking(in));
        }
        return read;
    }

    /** Completes a preview with the lots of this history that its changes leave out. */
    public RemovalPreview previewRemoval(List<RemovalPreview.Change> changes, int paddle) {
        Set<String> changed = changes.stream().map(RemovalPreview.Change::lot).collect(Collectors.toSet());
        return new RemovalPreview(
                changes,
                lines().stream()
                        .filter(line -> line.bidder().paddle() == paddle
                                && !line.struck()
                                && (line.kind() == HistoryLine.Kind.BID || line.kind() == HistoryLine.Kind.PURCHASE))
                        .map(HistoryLine::lot)
                        .filter(lot -> !changed.contains(lot))
                        .distinct()
                        .toList());
    }
}
