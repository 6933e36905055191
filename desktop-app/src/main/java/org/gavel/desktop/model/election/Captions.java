package org.gavel.desktop.model.election;

import java.util.List;
import org.gavel.desktop.model.election.Step.Caption;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionAccount.Names;
import org.gavel.protocol.explain.Trigger;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;

/** Words the steps of one election. */
final class Captions {
    /** More nodes than this are counted instead of named. */
    private static final int NAMED_MAX = 3;

    private static final String RULE = "Only the highest ID gets all the way round, back to its sender.";

    private static final String EMPTY_RULE =
            "An empty token comes from a node that is no candidate. It only calls the next candidate to send its ID.";

    private final ElectionEvidence evidence;
    private final Names names;
    private final String office;

    Captions(ElectionEvidence evidence, Names names) {
        this.evidence = evidence;
        this.names = names;
        office = evidence.office();
    }

    String name(Uid node) {
        return PlainText.line(names.node(node));
    }

    Caption failure() {
        String who = name(evidence.former()) + ", the " + office + ", ";
        String effect = evidence.isOfRing()
                ? "Running auctions continue, but a new one needs a manager."
                : "The auction cannot accept a bid without an auctioneer.";
        return switch (evidence.cause()) {
            case FIRST -> new Caption("There is no " + office + " yet", "The nodes elect one among themselves.");
            case ENDED -> new Caption(who + (evidence.isShutDown() ? "shuts down" : "crashes"), effect);
            case YIELDED -> new Caption(who + "steps down", "It finishes its pending requests first.");
            case SILENT -> new Caption(who + "stops responding", effect);
            case ITSELF, UNKNOWN -> new Caption("Contact with " + who + "is lost", effect);
        };
    }

    Caption suspicion(List<Uid> witnesses) {
        String former = name(evidence.former());
        if (evidence.isShutDown()) {
            return new Caption(
                    subject(witnesses, "learns", "learn") + " that " + former + " has left",
                    "It announced its shutdown, so nobody waits for a timeout.");
        }
        return new Caption(
                subject(witnesses, "suspects", "suspect") + " " + former,
                evidence.cause() == Cause.ENDED
                        ? "Its machine reports that the process, or its port, is gone."
                        : silence() + " It may have crashed, or it may be frozen or cut off.");
    }

    private String silence() {
        return evidence.findings()
                .flatMap(finding -> Trigger.of(finding).stream())
                .findFirst()
                .map(trigger -> "It was probed because " + trigger.clause() + ", and it does not answer.")
                .orElse("It answers no probe.");
    }

    /**
     * Words the first tokens, with the rule for who is a candidate (protocol.md section 6).
     *
     * @param relayed whether nodes take part that are not candidates
     */
    Caption sending(List<Uid> senders, Uid starter, boolean relayed) {
        String headline = senders.isEmpty()
                ? name(starter) + " starts the election with an empty token"
                : subject(senders, "sends its ID", "send their IDs") + " round the ring";
        if (senders.isEmpty()) {
            return new Caption(headline, EMPTY_RULE);
        } else if (evidence.isOfRing()) {
            return new Caption(
                    headline,
                    relayed ? "Only idle nodes are candidates. Nodes in an auction just relay tokens." : RULE);
        }
        return new Caption(
                headline,
                evidence.former().isNobody()
                        ? "Only the nodes of this auction are candidates."
                        : relayed
                                ? "Only the followers that vote are candidates. A spare just relays tokens."
                                : "Only this auction's followers are candidates, because they store its bids.");
    }

    /** Words the arrival of one token, which its receiver compares with the rival ID. */
    Caption arrival(Hop hop, Uid rival) {
        String receiver = name(hop.to());
        String token = token(hop.candidate());
        String rule = hop.candidate().isNobody() ? EMPTY_RULE : RULE;
        if (hop.isSkipped()) {
            return new Caption(
                    receiver + " does not take " + token + ", so " + name(hop.from()) + " skips it",
                    "The ring closes around a node that does not answer.");
        } else if (hop.fate() == Flight.Fate.DISCARDED) {
            return new Caption(receiver + " discards " + token + whyDiscarded(hop, rival), rule);
        }
        boolean lower = rival.compareTo(hop.candidate()) < 0;
        return new Caption(
                receiver + " passes " + token + " on" + (lower ? ", because its own ID is lower" : ""), rule);
    }

    Caption relay(List<Uid> relays, Uid candidate) {
        return new Caption(
                subject(relays, "relays ", "relay ") + token(candidate),
                "A node that is not a candidate relays tokens, however high its own ID is.");
    }

    private static String token(Uid candidate) {
        return candidate.isNobody() ? "the empty token" : candidate.shortForm();
    }

    static String whyDiscarded(Hop hop, Uid rival) {
        if (hop.isOfDeadCandidate()) {
            return ", because its candidate has failed";
        } else if (hop.candidate().isNobody()) {
            return rival.equals(hop.to())
                    ? ", because it is a candidate itself"
                    : ", because it has sent a token already";
        } else if (rival.compareTo(hop.candidate()) > 0) {
            return rival.equals(hop.to())
                    ? ", because its own ID is higher"
                    : ", because it has seen " + rival.shortForm();
        }
        return rival.equals(hop.candidate())
                ? ", because it has sent it on before"
                : ", because it has seen this ID, a higher one or the result";
    }

    Caption rounds(List<Uid> discarded, List<Uid> left) {
        String rest = left.size() == 1 ? left.get(0).shortForm() + " travels on" : left.size() + " tokens travel on";
        if (discarded.isEmpty()) {
            return new Caption(left.isEmpty() ? "The tokens are passed on" : rest, RULE);
        }
        String ended = discarded.size() == 1
                ? discarded.get(0).shortForm() + " is discarded"
                : discarded.size() + " tokens are discarded";
        return new Caption(ended, left.isEmpty() ? RULE : rest + ". " + RULE);
    }

    Caption nomination(Uid nominee, boolean alone) {
        return alone
                ? new Caption(name(nominee) + " is nominated", "No other node is left to send a token to.")
                : new Caption(
                        nominee.shortForm() + " is back at " + name(nominee) + ", which is nominated",
                        "No candidate on the way had a higher ID. A nominee is not the " + office + " yet.");
    }

    Caption announcement(Uid nominee) {
        return new Caption(
                name(nominee) + " announces its nomination",
                "The announcement goes round the ring once and ends the comparing.");
    }

    Caption request(Uid nominee) {
        return new Caption(
                name(nominee) + " asks for promises",
                "It needs a majority, so that two nodes can never lead in the same epoch.");
    }

    /** Words the promises of the other nodes, which older nodes do not report. */
    Caption promises(Uid nominee, List<Uid> others) {
        return new Caption(
                others.isEmpty()
                        ? name(nominee) + " has the promises that it needs"
                        : subject(others, "promises", "promise") + " to follow " + name(nominee),
                (others.isEmpty() ? "" : "With its own promise, that is enough. ") + name(nominee)
                        + " adopts the most up-to-date log.");
    }

    Caption unreported() {
        return new Caption(
                "A nominee collects promises", "The events of this part of the election did not reach the app.");
    }

    Caption refusal(Uid nominee) {
        return new Caption(
                name(nominee) + " does not get enough promises",
                "A nominee without a majority must not lead, so this attempt has failed.");
    }

    Caption retry() {
        return new Caption(
                "The election starts again",
                "No " + office + " was elected so far. This is the attempt that succeeds.");
    }

    Caption leader() {
        return new Caption(
                evidence.leader().equals(evidence.former())
                        ? name(evidence.leader()) + " is the " + office + " again"
                        : name(evidence.leader()) + " is the "
                                + (evidence.former().isNobody() ? "" : "new ") + office,
                evidence.isOfRing()
                        ? "It admits new nodes and assigns idle ones to auctions."
                        : "It accepts bids and copies each one to its followers.");
    }

    private String subject(List<Uid> nodes, String singular, String plural) {
        if (nodes.size() == 1) {
            return name(nodes.get(0)) + " " + singular;
        } else if (nodes.size() > NAMED_MAX) {
            return nodes.size() + " nodes " + plural;
        }
        List<String> all = nodes.stream().map(this::name).toList();
        return String.join(", ", all.subList(0, all.size() - 1)) + " and " + all.get(all.size() - 1) + " " + plural;
    }
}
