package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.client.status.GroupVerdict;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;

/** An app, the command {@code status} and a bidder, all of which start after the faults on the first app's machine. */
final class Latecomers {
    /** They need this long to find the nodes, and to get their answers. */
    static final long ANSWER_MS = 6_000;

    /** What one of them says about an auction. */
    record Statement(Witness witness, GroupState state, String advice) {
        static Statement of(Witness witness, GroupAccount account) {
            return new Statement(witness, account.state(), AccountWords.advice(account));
        }
    }

    enum Witness {
        APP,
        LATE_APP,
        STATUS,
        BIDDER
    }

    private final WatchedWorld app;
    private final String auctionId;
    private final SimulatedClient client;
    private String refusal = "";

    Latecomers(World world, String auctionId) {
        this.auctionId = auctionId;
        app = new WatchedWorld(world, FaultyCluster.OF_THE_APP);
        client = world.newClientOn("late-" + world.nowMs(), FaultyCluster.OF_THE_APP);
        app.pollMarket(client.client());
        client.client().join(auctionId, new AuctionListener() {
            @Override
            public void onEvent(AuctionEvent event) {}

            @Override
            public void onNotice(NoticeKind kind, String sentence) {
                refusal = sentence.contains("replicas reachable") ? sentence + "." : "";
            }
        });
    }

    void tick() {
        app.tick();
    }

    void leave() {
        app.host().crash();
        client.host().crash();
    }

    ClusterView view() {
        return app.view();
    }

    String refusal() {
        return refusal;
    }

    List<String> status() {
        return Tables.status(view().market().status(), List.of(), Uid.NOBODY);
    }

    /** Somebody who has reached no node says nothing. */
    List<Statement> statements() {
        List<Statement> all = new ArrayList<>();
        view().accounts().auction(auctionId).ifPresent(account -> all.add(Statement.of(Witness.LATE_APP, account)));
        if (view().market().status() != null) {
            GroupVerdict verdict = view().market().status().quorums().group(auctionId);
            assertThat(String.join(" ", status())).contains(verdict.advice());
            all.add(new Statement(Witness.STATUS, verdict.state(), verdict.advice()));
        }
        if (!refusal.isEmpty()) {
            all.add(new Statement(
                    Witness.BIDDER,
                    refusal.contains(" is paused: ") ? GroupState.PAUSED : GroupState.UNKNOWN,
                    refusal.substring(refusal.indexOf(". ") + 2)));
        }
        return all;
    }
}
