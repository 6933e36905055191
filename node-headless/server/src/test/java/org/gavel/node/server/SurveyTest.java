package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.SurveyCodec;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a stranger finds the clusters of a network. */
class SurveyTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    private SimulatedHost stranger(List<Integer> receivedLengths) {
        SimulatedHost host = cluster.net.newHost("stranger");
        cluster.net.onSend(sent -> host.address().equals(sent.to()), sent -> receivedLengths.add(sent.length()));
        return host.start(new LinkLayer(
                host,
                new NodeRef(new Uid(1), 1, host.address(), "stranger", ProcessIdentity.UNKNOWN),
                "other",
                (from, address, group, message) -> {}));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldListAClusterForSomeoneWithoutItsNameOrPassphrase(boolean secured) {
        if (secured) {
            ClusterKey key = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), SimulatedCluster.NAME);
            cluster.net.admit(Admission.to(SimulatedCluster.NAME, key, () -> {}));
        }
        cluster.start(3).onOneMachine().start(2).settle();
        cluster.net.admit(Admission.ANYWHERE);
        SimulatedHost host = stranger(new ArrayList<>());

        host.execute(host::survey);
        cluster.run(100);

        assertThat(host.surveyed())
                .containsExactly(new ClusterListing(SimulatedCluster.NAME, 5, 4, secured, true, null));
    }

    @Test
    void shouldListAnEventWithItsWholeTitle() {
        ClusterListing event =
                new ClusterListing("a".repeat(35), 4, 1, true, true, "春".repeat(SurveyCodec.TITLE_CHARS_MAX));
        byte[] answer = SurveyCodec.answer(1, event);

        assertThat(SurveyCodec.listing(answer, answer.length)).contains(event);
    }

    @Test
    void shouldFormAnEventOnlyAroundANodeThatMayBootstrap() {
        cluster.ofEvent("Fair", false).start(4).run(60_000);
        SimulatedHost host = stranger(new ArrayList<>());
        host.execute(host::survey);
        cluster.run(100);
        assertThat(host.surveyed())
                .containsExactly(new ClusterListing(SimulatedCluster.NAME, 1, 1, false, true, "Fair"));

        cluster.ofEvent("Fair", true).startNode(1);
        cluster.settle();

        host.execute(host::survey);
        cluster.run(100);
        assertThat(host.surveyed()).extracting(ClusterListing::nodes).containsExactly(5);
    }

    @Test
    void shouldListAnEventUnderItsCurrentTitle() {
        cluster.ofEvent("Fair", true).start(3).settle();
        SimulatedCluster.Bidder staff = cluster.bidder("robin");
        staff.host.execute(() -> staff.client.record(new Change.Title("Gala"), ""));
        cluster.run(5_000);

        SimulatedHost host = stranger(new ArrayList<>());
        host.execute(host::survey);
        cluster.run(100);

        assertThat(host.surveyed()).extracting(ClusterListing::title).containsExactly("Gala");
    }

    @Test
    void shouldAnswerRarelyAndWithNoMoreBytesThanWereAsked() {
        cluster.start(1).settle();
        List<Integer> answers = new ArrayList<>();
        SimulatedHost host = stranger(answers);

        for (int i = 0; i < 900; i++) {
            host.execute(host::survey);
            cluster.run(1);
        }
        assertThat(answers).hasSize(50).allMatch(length -> length <= SurveyCodec.question(1).length);

        cluster.run(1_000);
        answers.clear();
        byte[] question = SurveyCodec.question(1);
        host.execute(() -> host.broadcast(question, question.length - 1));
        cluster.run(100);
        assertThat(answers).as("a short question is not answered").isEmpty();
    }

    @Test
    void shouldIgnoreAnAnswerWhoseNameWouldControlATerminal() {
        byte[] answer = SurveyCodec.answer(1, new ClusterListing("lab\u001b[2J", 1, 1, false, true, null));

        assertThat(SurveyCodec.listing(answer, answer.length)).isEmpty();
    }

    @Test
    void shouldNameTheClustersThatAnsweredWhenTheWantedOneDoesNot() {
        cluster.start(3).settle();
        SimulatedHost host = cluster.net.newHost("client");
        AuctionClient client =
                new AuctionClient(host, ClientSettings.defaults("gavel", new Uid(7), "sam"), (self, listener) -> {
                    LinkLayer links = new LinkLayer(host, self, "gavel", listener);
                    host.start(links);
                    return links;
                });

        for (CompletableFuture<?> call : List.of(client.status(), client.bid("lamp-1", 100, ""))) {
            assertThat(cluster.refusal(call))
                    .isEqualTo("no node of cluster 'gavel' was found, but 'lab' (3 nodes on 3 machines) answered; "
                            + "choose with --cluster, or check --port and --bind.");
        }
    }
}
