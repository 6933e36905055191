package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.shell.bars.Header;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.wire.Acceptor;

/** Compares the accounts with the simulated cluster, and the screens' words with the accounts. */
record AccountChecks(FaultyCluster cluster, ClusterView view) {
    /** Returns the facts that are false now. They may be so only until the reports have arrived. */
    Set<String> falseFacts() {
        Set<String> found = new HashSet<>();
        for (NodeView node : view.nodes()) {
            if (!isTrue(node.presence(view.power()), cluster.node(node.uid()))) {
                found.add(node.name() + " is shown as " + node.presence(view.power()));
            }
        }
        cluster.auctions.stream()
                .filter(id -> view.accounts().auction(id).isEmpty())
                .forEach(id -> found.add(id + " has no account"));
        view.accounts().all().forEach(account -> falseFact(account)
                .ifPresent(fact -> found.add("group '" + account.auctionId() + "' " + fact)));
        return found;
    }

    /** Of a node beyond a pulled cable, the app can only keep what it saw last. */
    private boolean isTrue(NodePresence presence, SimulatedNode node) {
        return switch (presence) {
            case RESPONDING, CUT_OFF -> cluster.works(node) && !cluster.isHidden(node);
            case DOWN -> !node.isAlive() || cluster.isHidden(node);
            case FROZEN, ISOLATED, SILENT -> !cluster.works(node) || cluster.isHidden(node);
            case STARTING -> node.isAlive();
        };
    }

    private Optional<String> falseFact(GroupAccount account) {
        Optional<SimulatedNode> leader = cluster.leader(account.auctionId());
        return switch (account.state()) {
            case SERVING ->
                leader.filter(node -> node.uid().equals(account.leader())).isEmpty()
                        ? Optional.of("is not served by the leader on show")
                        : falseVotes(account, cluster.votes(leader.get(), account.auctionId()));
            case PAUSED, ELECTING -> leader.map(node -> "is shown as " + account.state() + " although it serves");
            case UNKNOWN ->
                leader.filter(node -> !cluster.isHidden(node)).map(node -> "is unknown although its leader responds");
        };
    }

    private static Optional<String> falseVotes(GroupAccount shown, Quorum.Tally<Acceptor> votes) {
        return areSame(shown.present(), votes.present())
                        && areSame(shown.missing(), votes.missing())
                        && shown.needed() == votes.needed()
                ? Optional.empty()
                : Optional.of("has other votes: " + votes);
    }

    private static boolean areSame(List<GroupMember> shown, List<Acceptor> real) {
        return shown.stream()
                .map(GroupMember::uid)
                .sorted()
                .toList()
                .equals(real.stream().map(one -> one.node().uid()).sorted().toList());
    }

    /** Checks that no two statements contradict each other, which must hold in every frame. */
    void requireAgreement(List<String> news) {
        view.accounts().all().forEach(account -> requireAgreement(account, String.join(" ", news)));
        List<MachineView> machines = MachineView.several(view);
        if (!machines.isEmpty()) {
            assertThat(machines.stream()
                            .mapToLong(machine -> machine.silentNodes(view))
                            .sum())
                    .as("the silent nodes of the machines")
                    .isEqualTo(view.nodes().size() - view.responding());
        }
        if (news.contains("Every node is responding.")) {
            assertThat(view.responding()).isEqualTo(view.nodes().size());
        }
        Header.Manager manager = Header.manager(view);
        if (manager.agreement() == Header.Agreement.AGREED
                && view.accounts().ring().state() == GroupState.SERVING) {
            assertThat(manager.text())
                    .isEqualTo("Manager: " + view.nameOf(view.accounts().ring().leader()));
        }
    }

    private void requireAgreement(GroupAccount account, String news) {
        assertThat(account.present())
                .as("the votes that count")
                .allMatch(voter -> view.responds(view.node(voter.uid()).orElseThrow()));
        if (news.contains(account.isOfRing() ? "No auction can start" : account.title() + " is paused")) {
            assertThat(account.state()).as(news).isEqualTo(GroupState.PAUSED);
            assertThat(Header.quorumState(view)).isEqualTo(Header.State.NO_QUORUM);
        }
        Split.of(view, Partition.NONE).ifPresent(split -> assertThat(split.sides())
                .filteredOn(side -> side.ability(account).matches(".*: (takes bids|starts auctions)"))
                .hasSizeLessThanOrEqualTo(account.state() == GroupState.SERVING ? 1 : 0)
                .allMatch(side -> side.hasQuorum(account)));
    }
}
