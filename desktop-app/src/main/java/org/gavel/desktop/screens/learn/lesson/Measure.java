package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceKind;

/**
 * A quantity that a question can ask about. A lesson file never contains the answer, which is measured in the nodes
 * after the event.
 */
public final class Measure {
    /** The type of an answer. */
    public enum Kind {
        NODE,
        NUMBER,
        TRUTH
    }

    private static final double MS_PER_S = 1_000;

    /** The measures that are not a selection of nodes. */
    private enum Known {
        MESSAGES(
                "messages",
                Kind.NUMBER,
                cluster ->
                        number(cluster.election().map(ElectionAccount::messages).orElse(0), "message")),
        TOKENS(
                "token messages",
                Kind.NUMBER,
                cluster -> number(cluster.countSinceAsked(TraceKind.TOKEN_SENT), "token message")),
        DISCARDED(
                "discarded tokens",
                Kind.NUMBER,
                cluster -> number(cluster.countSinceAsked(TraceKind.TOKEN_SWALLOWED), "token")),
        ADMITTING(
                "the node asked to admit it",
                Kind.NODE,
                cluster -> node(cluster.askedToAdmit().stream().toList())),
        IN_ORDER(
                "the bids are delivered as sent",
                Kind.TRUTH,
                cluster -> truth(cluster.deliveries().follow(cluster.bids()))),
        AGREED(
                "the clients agree",
                Kind.TRUTH,
                cluster -> truth(cluster.deliveries().agree())),
        SECONDS("seconds", Kind.NUMBER, Measure::seconds),
        BIDS(
                "accepted bids",
                Kind.NUMBER,
                cluster -> number(
                        cluster.auction().map(state -> state.standing().bids()).orElse(0L), "bid")),
        ACCEPTED(
                "the bid is accepted",
                Kind.TRUTH,
                cluster -> truth(
                        cluster.lastBid().filter(LessonCluster.Bid::isAccepted).isPresent())),
        KEPT("the bid is kept", Kind.TRUTH, cluster -> truth(Measure.isKept(cluster))),
        GOES_ON(
                "the auction goes on",
                Kind.TRUTH,
                cluster -> truth(cluster.auctioneer().isPresent())),
        CHANGED(
                "the leader changes",
                Kind.TRUTH,
                cluster -> truth(cluster.election()
                        .filter(account -> account.cause() != ElectionAccount.Cause.ITSELF)
                        .isPresent()));

        private final String phrase;
        private final Kind kind;
        private final Function<LessonCluster, Measured> read;

        Known(String phrase, Kind kind, Function<LessonCluster, Measured> read) {
            this.phrase = phrase;
            this.kind = kind;
            this.read = read;
        }
    }

    private final Kind kind;
    private final Function<LessonCluster, Measured> read;
    private final boolean ofAuction;

    private Measure(Kind kind, Function<LessonCluster, Measured> read, boolean ofAuction) {
        this.kind = kind;
        this.read = read;
        this.ofAuction = ofAuction;
    }

    /**
     * Parses the text after 'Answer:'.
     *
     * @throws IllegalArgumentException with a message that lists what can be measured
     */
    static Measure parse(String text) {
        for (Known known : Known.values()) {
            if (known.phrase.equalsIgnoreCase(text)) {
                return new Measure(known.kind, known.read, false);
            }
        }
        return NodeSelector.parse(text)
                .filter(NodeSelector::isSingle)
                .map(selector -> new Measure(Kind.NODE, cluster -> node(selector.in(cluster)), selector.isOfAuction()))
                .orElseThrow(() -> new IllegalArgumentException("'" + text
                        + "' cannot be measured; write the manager, the auctioneer, " + String.join(", ", phrases())));
    }

    static List<String> phrases() {
        List<String> phrases = new ArrayList<>();
        for (Known known : Known.values()) {
            phrases.add(known.phrase.toLowerCase(Locale.ROOT));
        }
        return phrases;
    }

    public Kind kind() {
        return kind;
    }

    Measured in(LessonCluster cluster) {
        return read.apply(cluster);
    }

    /** Returns the nodes that could currently be the answer. */
    List<Choice> nodes(LessonCluster cluster) {
        return cluster.world().livingNodes().stream()
                .filter(node ->
                        !ofAuction || cluster.auctionId().equals(node.facts().auctionId()))
                .sorted(Comparator.comparing(SimulatedNode::uid))
                .map(node ->
                        new Choice(shown(node), node.uid().value(), node.uid().value()))
                .toList();
    }

    private static String shown(SimulatedNode node) {
        return node.name() + " (" + node.uid().shortForm() + ")";
    }

    private static Measured node(List<SimulatedNode> found) {
        return found.isEmpty()
                ? new Measured(Uid.NOBODY.value(), "nobody")
                : new Measured(found.get(0).uid().value(), shown(found.get(0)));
    }

    private static Measured number(long value, String unit) {
        return new Measured(value, Plurals.count(value, unit));
    }

    /** Measures the time from the last fault until there is a leader again, rounded up to whole seconds. */
    private static Measured seconds(LessonCluster cluster) {
        long ms = cluster.election()
                        .map(ElectionAccount::atMs)
                        .orElse(cluster.world().nowMs())
                - cluster.faultMs();
        return new Measured((long) Math.ceil(ms / MS_PER_S), String.format(Locale.ROOT, "%.1f s", ms / MS_PER_S));
    }

    private static Measured truth(boolean holds) {
        return new Measured(holds ? 1 : 0, holds ? "yes" : "no");
    }

    /** Returns whether the last bid was accepted and the current auctioneer has every accepted bid. */
    private static boolean isKept(LessonCluster cluster) {
        List<SimulatedClient> acceptedBidders = cluster.bids().stream()
                .filter(LessonCluster.Bid::isAccepted)
                .map(LessonCluster.Bid::bidder)
                .toList();
        return cluster.lastBid().filter(LessonCluster.Bid::isAccepted).isPresent()
                && acceptedBidders.stream().allMatch(bidder -> cluster.auction()
                        .flatMap(state -> state.participant(bidder.uid()))
                        .filter(known -> known.bids() >= Collections.frequency(acceptedBidders, bidder))
                        .isPresent());
    }
}
