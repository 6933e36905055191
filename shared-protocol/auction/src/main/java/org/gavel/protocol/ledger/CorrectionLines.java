package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.identity.Uid;

/**
 * Adds the ledger's corrections and voids to the pages of one auction's history. Each has its own time, but the seq of
 * the hammer that it corrects, so that it falls on exactly one page.
 */
public final class CorrectionLines {
    /** The changes of the ledger are counted in bits of a page's revision that its other parts do not reach. */
    private static final int REVISION_SHIFT = 46;

    private final boolean isSale;
    private final Set<Integer> reversed;
    private final Map<Hammer, List<LedgerEntry>> byHammer = new LinkedHashMap<>();

    /** @param entries all entries of the ledger */
    public CorrectionLines(String auctionId, boolean isSale, List<LedgerEntry> entries) {
        this.isSale = isSale;
        reversed = LedgerEntry.reversed(entries);
        for (LedgerEntry entry : entries) {
            hammerOf(entry.change())
                    .filter(hammer -> hammer.saleId().equals(auctionId))
                    .ifPresent(hammer -> byHammer.computeIfAbsent(hammer, any -> new ArrayList<>())
                            .add(entry));
        }
    }

    private static Optional<Hammer> hammerOf(Change change) {
        if (change instanceof Change.Correction it) {
            return Optional.of(it.hammer());
        }
        return change instanceof Change.Voiding it ? Optional.of(it.hammer()) : Optional.empty();
    }

    /**
     * Returns a page with the corrections that belong on it. Its revision changes with every correction or reversal.
     *
     * @param linesOfLot returns the public lines of a lot, whatever the page's range
     * @param isStaff whether the reader may see the reasons and the authors
     */
    public HistoryPage addTo(HistoryPage page, Function<String, List<HistoryLine>> linesOfLot, boolean isStaff) {
        if (byHammer.isEmpty()) {
            return page;
        }
        HistoryQuery query = page.query();
        long afterSeq = page.hasEarlier() ? page.lines().get(0).seq() - 1 : query.afterSeq();
        List<HistoryLine> lines = new ArrayList<>(page.lines());
        Map<String, List<HistoryLine>> lots = new HashMap<>();
        byHammer.forEach((hammer, entries) -> {
            String lot = lotOf(hammer);
            if (afterSeq < page.seq() && (query.lot().isEmpty() || query.lot().equalsIgnoreCase(lot))) {
                List<HistoryLine> ofLot = lots.computeIfAbsent(lot, linesOfLot);
                Optional<HistoryLine> fall = fallOf(hammer, entries.get(0).atMs(), ofLot);
                long seq = fall.map(HistoryLine::seq).orElse(0L);
                if (seq > afterSeq && seq < query.beforeSeq()) {
                    Function<Bidder, Person> people = bidder -> person(bidder, page.lines(), ofLot);
                    lines.addAll(linesOf(hammer, fall, people, isStaff));
                }
            }
        });
        lines.sort(Comparator.comparingLong(HistoryLine::seq));
        long changes = byHammer.values().stream()
                .flatMap(List::stream)
                .mapToLong(entry -> reversed.contains(entry.number()) ? 2 : 1)
                .sum();
        return new HistoryPage(
                query,
                lines,
                page.hasEarlier(),
                page.seq(),
                page.revision() + (changes << REVISION_SHIFT),
                page.dropped(),
                page.unrecorded(),
                page.status(),
                page.restedSinceMs());
    }

    /** A purchase, such as 2/7, is in the history of its lot. The lines of a single auction name no lot. */
    private String lotOf(Hammer hammer) {
        return isSale ? hammer.lot().split("/", 2)[0] : "";
    }

    /**
     * Finds the line of a hammer, or else the lot's last line. If one buyer has had the lot twice at one price, it is
     * the last such line before the correction.
     */
    private static Optional<HistoryLine> fallOf(Hammer hammer, long correctedAtMs, List<HistoryLine> lines) {
        List<HistoryLine> alike = lines.stream()
                .filter(line -> line.kind() == Kind.SOLD || line.kind() == Kind.PURCHASE)
                .filter(line -> line.bidder().id().equals(hammer.buyer()) && line.amountCents() == hammer.priceCents())
                .toList();
        return last(alike.stream().filter(line -> line.atMs().orElse(0) <= correctedAtMs))
                .or(() -> alike.stream().findFirst())
                .or(() -> last(lines.stream()));
    }

    private static Optional<HistoryLine> last(Stream<HistoryLine> lines) {
        return lines.reduce((earlier, later) -> later);
    }

    /** Each line has the buyer and the price that its entry has led to, or that it has voided. */
    private List<HistoryLine> linesOf(
            Hammer hammer, Optional<HistoryLine> fall, Function<Bidder, Person> people, boolean isStaff) {
        boolean isReopened =
                fall.filter(line -> line.kind() == Kind.SOLD && line.struck()).isPresent();
        Bidder winner = new Bidder(hammer.saleId(), hammer.buyer(), Bidder.roomPaddle(hammer.buyer()), "");
        List<HistoryLine> lines = new ArrayList<>();
        List<LedgerEntry> inEffect = new ArrayList<>();
        for (LedgerEntry entry : byHammer.get(hammer)) {
            inEffect.add(entry);
            Corrected now = Corrected.of(hammer, inEffect);
            boolean isReversed = reversed.contains(entry.number());
            if (isReversed) {
                inEffect.remove(inEffect.size() - 1);
            }
            boolean isVoid = entry.change() instanceof Change.Voiding;
            lines.add(new HistoryLine(
                    fall.map(HistoryLine::seq).orElse(0L),
                    OptionalLong.of(entry.atMs()),
                    lotOf(hammer),
                    isVoid ? Kind.VOIDED : Kind.CORRECTED,
                    HistoryLine.Source.CLERK,
                    people.apply(now.buyer() == null ? winner : now.buyer()),
                    isStaff ? new Person(entry.by(), entry.author(), 0) : Person.NOBODY,
                    now.priceCents() == null ? hammer.priceCents() : now.priceCents(),
                    1,
                    isReversed || isReopened && !isVoid,
                    isStaff ? Reason.ofText(entry.reason()) : Reason.NONE));
        }
        return lines;
    }

    /** A page has one name for each ID, and the history's is the latest. */
    private static Person person(Bidder bidder, List<HistoryLine> ofPage, List<HistoryLine> ofLot) {
        Uid id = bidder.id();
        return Stream.concat(ofPage.stream(), ofLot.stream())
                .map(HistoryLine::bidder)
                .filter(person -> person.id().equals(id))
                .findFirst()
                .orElseGet(() -> new Person(id, bidder.name(), bidder.paddle()));
    }
}
