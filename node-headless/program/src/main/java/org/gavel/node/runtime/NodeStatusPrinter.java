package org.gavel.node.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Produces a node's status lines for the terminal, one for each change. A state that does not last from one poll to the
 * next is not reported.
 */
final class NodeStatusPrinter {
    private static final int MANAGER = 2;

    private final List<String> reported = new ArrayList<>(List.of("", "", "", ""));
    private final ElectionAccounts elections = ElectionAccounts.ofOneNode();
    private final NodeNameIndex names = new NodeNameIndex();
    private final List<String> databaseLines = new ArrayList<>();
    private NodeSummary before;
    private String reportedMismatch = "";

    /** Describes where a node listens and who can reach it there. */
    static String listening(String name, String cluster, String address, boolean thisMachineOnly) {
        return name + " listens at " + address + " for cluster " + cluster
                + (thisMachineOnly ? ", on this machine only; use '--bind lan' to reach other machines" : "");
    }

    /** Returns a line that describes what has changed, if anything has. */
    Optional<String> line(NodeSummary now) {
        boolean stable = now.equals(before);
        before = now;
        if (!stable) {
            return Optional.empty();
        }
        List<String> changed = new ArrayList<>();
        List<String> all = List.of(ring(now), role(now), manager(now), PlainText.line(now.notice()));
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).isEmpty() && !all.get(i).equals(reported.get(i))) {
                changed.add(all.get(i));
            }
            reported.set(i, all.get(i));
        }
        return changed.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", changed));
    }

    /** Receives this node's trace events, which hold the records of the elections. */
    void onTraceEvent(TraceEvent event) {
        names.learn(event);
        elections.add(event);
        if (event.is(AuctionTraceKind.CATALOGUE_DOWN) || event.is(AuctionTraceKind.CATALOGUE_UP)) {
            databaseLines.add(PlainText.line("this node " + event.sentence()));
        }
    }

    /**
     * Describes the database's failures and recoveries since the last poll, and warns once of a mismatch.
     *
     * @param mismatch says why this node's {@code --catalogue} does not match its cluster; it is empty if it does
     */
    List<String> catalogue(String mismatch) {
        List<String> lines = new ArrayList<>();
        if (!mismatch.isEmpty() && !mismatch.equals(reportedMismatch)) {
            reportedMismatch = mismatch;
            lines.add(mismatch);
        }
        lines.addAll(databaseLines);
        databaseLines.clear();
        return lines;
    }

    /** Returns the names of the other nodes. */
    NodeNameIndex names() {
        return names;
    }

    /** Describes the elections since the last poll, in the same words as {@code explain}. */
    List<String> elections(long nowMs) {
        List<ElectionAccount> accounts = elections.take(nowMs);
        // The election's line already names the new manager.
        accounts.stream()
                .filter(ElectionAccount::isOfRing)
                .forEach(account -> reported.set(
                        MANAGER, managerIs(NodeNames.withoutId(names.node(account.leader()), account.leader()))));
        return accounts.stream()
                .map(account -> PlainText.line(account.sentence(names)))
                .toList();
    }

    private static String managerIs(String name) {
        return "the manager is " + name;
    }

    private static String ring(NodeSummary now) {
        int members = now.members().size();
        if (members == 0) {
            return "looking for other nodes";
        }
        if (!now.missing().isEmpty()) {
            return members - now.missing().size() + " of " + members + " members reachable; waiting for "
                    + NodeSummary.joinNames(now.missing());
        }
        return Plurals.count(members, "member")
                + (now.foundersMissing() == 0 ? "" : "; " + now.foundersMissing() + " more needed to form the cluster");
    }

    private static String role(NodeSummary now) {
        return now.members().isEmpty()
                ? ""
                : switch (now.duty()) {
                    case INM -> "this node is the manager";
                    case IDLE -> "this node is idle";
                    case ACTIVE -> "this node is the auctioneer of " + now.auctionId();
                    case FOLLOWER -> "this node is a follower of " + now.auctionId();
                };
    }

    private static String manager(NodeSummary now) {
        return now.manager().isEmpty() || !now.members().isEmpty() && now.duty() == Duty.INM
                ? ""
                : managerIs(now.manager());
    }
}
