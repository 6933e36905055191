package org.gavel.node.cli.output;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gavel.node.text.Durations;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Quorums;
import org.gavel.protocol.client.status.MachineRisk;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;

/** Lists for people. */
public final class Tables {
    /** Nobody has said it. */
    private static final String UNHEARD = "-";

    private static final int WORDS_SHOWN = 5;
    private static final int RESULTS_SHOWN = 10;

    private Tables() { }

    /** @param reader the ID of the user, whose own waiting bid is pointed out */
    public static List<String> status(ClusterStatus status, List<String> web, Uid reader) {
        Map<String, String> names = names(status.nodes());
        List<String> lines = new ArrayList<>();
        lines.add(plain("cluster " + status.cluster() + ", view " + status.viewId() + ", "
                + (status.inm() == null || status.inm().isEmpty() ? "no manager" : "manager " + name(names, status.inm()))));
        if (status.notice() != null) {
            lines.add(plain(status.notice()));
        }
        lines.addAll(RemedyLines.ofRing(status));
        lines.addAll(MachineRisk.sentences(status.machineRisks()));
        lines.addAll(CatalogueLines.status(status.catalogue()));
        if (status.limitWarning() != null) {
            lines.add(plain(status.limitWarning()));
        }
        lines.addAll(web);
        lines.add("");
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("RING", "NODE", "UID", "ADDRESS", "ROLE", "AUCTION", "LAST HEARD"));
        for (NodeInfo node : status.nodes()) {
            rows.add(List.of(String.valueOf(rows.size()), node.name(), shortUid(node.uid()), node.address(), node.role().word(),
                    orNone(node.auctionId()), heard(node)));
        }
        lines.addAll(TerminalColumns.aligned(rows));
        lines.add("");
        lines.addAll(auctions(status.auctions(), names, Map.of(), status.quorums(), reader));
        lines.addAll(words(status.words()));
        return lines;
    }

    /** The last ones: who ended a node, gave up an auction or moved a name. */
    private static List<String> words(List<ClusterStatus.Word> words) {
        if (words == null) {
            return List.of();
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("OPERATOR", "SAID", "AT"));
        ZoneId here = ZoneId.systemDefault();
        words.stream().skip(Math.max(0, words.size() - WORDS_SHOWN)).forEach(w -> rows.add(List.of(w.operator(), w.said(), Timestamps.text(w.atMs(), here, LocalDate.now(here)))));
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(TerminalColumns.aligned(rows));
        return lines;
    }

    private static String heard(NodeInfo node) {
        return node.isMissing() ? "missing" : node.lastHeardMs() < 0 ? node.auctionId() == null ? UNHEARD : "by auctioneer"
                : node.lastHeardMs() / 1_000 + "." + node.lastHeardMs() / 100 % 10 + " s ago";
    }

    private static Map<String, String> names(List<NodeInfo> nodes) {
        Map<String, String> names = new TreeMap<>();
        nodes.forEach(node -> names.put(node.uid(), node.name()));
        return names;
    }

    /**
     * @param nodes  whose names stand for their uids
     * @param maxima the reader's own maxima, by auction ID
     */
    public static List<String> auctions(List<AuctionInfo> auctions, List<NodeInfo> nodes, Map<String, Long> maxima, Uid reader) {
        return auctions(auctions, names(nodes), maxima, Quorums.UNKNOWN, reader);
    }

    private static List<String> auctions(List<AuctionInfo> auctions, Map<String, String> names, Map<String, Long> maxima, Quorums quorums, Uid reader) {
        List<AuctionInfo> over = auctions.stream().filter(a -> a.status().isOver()).toList();
        List<AuctionInfo> underWay = auctions.stream().filter(a -> !over.contains(a)).toList();
        List<String> lines = new ArrayList<>(underWay.isEmpty() ? List.of("no auction is running") : running(underWay, names, maxima, quorums, reader));
        if (!over.isEmpty()) {
            lines.add("");
            int earlier = Math.max(0, over.size() - RESULTS_SHOWN);
            lines.addAll(results(over.subList(earlier, over.size())));
            if (earlier > 0) {
                lines.add("and " + earlier + " earlier; 'results' shows them");
            }
        }
        return lines;
    }

    private static List<String> running(List<AuctionInfo> auctions, Map<String, String> names, Map<String, Long> maxima, Quorums quorums, Uid reader) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("AUCTION", "ITEM", "STATE", "ACTIVE", "FOLLOWERS", "PRICE", "LEADER", "BIDS", "ENDS IN", "BUY NOW", "YOUR MAX"));
        for (AuctionInfo auction : auctions) {
            String followers = auction.nodes().followers().stream().map(uid -> name(names, uid)).collect(Collectors.joining(" "));
            rows.add(List.of(auction.auctionId(), auction.itemId(), state(auction), name(names, orNone(auction.nodes().active())), followers,
                    auction.isReported() ? Money.format(auction.bidding().priceCents()) : UNHEARD, orNone(auction.bidding().leader()),
                    auction.isReported() ? String.valueOf(auction.bidding().bids()) : UNHEARD, auction.isSale() ? "" : auction.isReported() ? Durations.clock(auction.bidding().endsInMs()) : UNHEARD, // each lot has its own end
                    TerminalColumns.amount(auction.bidding().buyNowCents()), TerminalColumns.amount(maxima.get(auction.auctionId()))));
        }
        List<String> lines = new ArrayList<>(TerminalColumns.aligned(rows, 9));
        auctions.stream().filter(a -> a.notice() != null).forEach(a -> lines.addAll(RemedyLines.ofAuction(a, quorums, reader.toString())));
        return lines;
    }

    private static String state(AuctionInfo auction) {
        return auction.mayRunElsewhere() || auction.status() == AuctionStatus.RUNNING && !auction.isReported() ? "unknown" : auction.standsStill() ? "no quorum" : auction.status().word();
    }

    /** What was sold, to whom, for how much. */
    private static List<String> results(List<AuctionInfo> auctions) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("RESULT", "ITEM", "SOLD TO", "FOR", "BIDS"));
        for (AuctionInfo auction : auctions) {
            boolean sold = auction.bidding().leader() != null;
            String why = auction.notice() == null ? "" : ": " + auction.notice();
            boolean summed = sold || auction.isSale();
            rows.add(List.of(auction.auctionId(), auction.title(), sold ? auction.bidding().leader() : auction.isSale() ? orNone(auction.notice()) : "not sold" + why,
                    summed ? Money.format(auction.bidding().priceCents()) : "", summed ? String.valueOf(auction.bidding().bids()) : ""));
        }
        return TerminalColumns.aligned(rows);
    }

    public static List<String> items(List<ItemInfo> items) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("ITEM", "TITLE", "FROM", "STEP", "BUY NOW"));
        for (ItemInfo item : items) {
            rows.add(List.of(item.id(), item.title(), Money.format(item.startPriceCents()), Money.format(item.incrementCents()), TerminalColumns.amount(item.buyNowCents())));
        }
        return TerminalColumns.aligned(rows, 4);
    }

    private static String name(Map<String, String> names, String uid) {
        return uid.isEmpty() ? "" : names.containsKey(uid) ? names.get(uid) + " (" + shortUid(uid) + ")" : shortUid(uid);
    }

    /** As all sentences name it. */
    public static String shortUid(String uid) {
        return uid.isEmpty() ? "" : Uid.parseHex(uid).shortForm();
    }

    private static String orNone(String text) {
        return text == null ? "" : text;
    }

    /** Names come from other machines: nothing in them acts on the terminal. */
    public static String plain(String text) {
        return PlainText.line(text);
    }
}
