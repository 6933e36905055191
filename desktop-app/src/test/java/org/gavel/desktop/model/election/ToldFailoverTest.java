package org.gavel.desktop.model.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.ElectionMessage.Kind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Constructs failovers that readers once told wrongly, on machines whose clocks are 150 ms apart. */
class ToldFailoverTest {
    private static final String LAMP = "lamp-1";
    private static final int NODES = 7;
    private static final long TICK_MS = 100;

    private final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));
    private final ElectionAccounts accounts = new ElectionAccounts();
    private StoryReader app;

    @BeforeEach
    void startNodes() {
        for (long i = 1; i <= NODES; i++) {
            world.startNode(new Uid(i << 60), "pc-" + i).host().jumpWallClock(150 * (i % 3 - 1));
        }
        app = new StoryReader(world, "app", 0, null);
        run(8_000);
    }

    private void run(long ms) {
        for (long done = 0; done < ms; done += TICK_MS) {
            world.run(TICK_MS);
            app.tick();
        }
    }

    @Test
    void shouldTellOfASuccessorThatStallsBeforeItServes() {
        SimulatedClient seller = world.newClient("sam");
        seller.host().execute(() -> seller.start("lamp", 600_000));
        run(5_000);
        SimulatedNode first = world.active(LAMP);
        List<Uid> leaders = new ArrayList<>(List.of(first.uid()));
        world.traces(event -> {
            if (event.is(TraceKind.FOLLOWS) && leaders.size() == 1) {
                leaders.add(event.subject());
                world.node(world.nameOf(event.subject())).pause(60_000);
            }
        });

        first.kill();
        run(20_000);

        leaders.add(world.followers(LAMP).get(0).inside().auctionGroup().leader());
        List<List<Uid>> changes = List.of(leaders.subList(0, 2), leaders.subList(1, 3));
        assertThat(leaders).doesNotHaveDuplicates();
        assertThat(app.scripts())
                .filteredOn(script -> script.cause().isFailure())
                .map(script -> List.of(script.former(), script.leader()))
                .isEqualTo(changes);
        assertThat(app.elections().all().stream().map(Election::account))
                .filteredOn(account -> account.cause().isFailure())
                .map(account -> List.of(account.former(), account.leader()))
                .isEqualTo(changes);
    }

    @Test
    void shouldListTheHopsInOrderAndTheNominationBeforeAnyFollower() {
        world.manager().kill();
        run(8_000);

        // Without the sendings, nothing but the logical time links one node's events to the next.
        ElectionAccount account = explain(event -> !event.isSending());
        List<TraceEvent> events = accounts.events(account);

        assertThat(events).extracting(TraceEvent::atMs).isSorted();
        assertThat(events)
                .filteredOn(event ->
                        event.is(TraceKind.TOKEN_PASSED) && event.subject().equals(account.leader()))
                .map(event -> Integer.parseInt(event.sentence().replaceAll(".*hop ", "")))
                .hasSize(NODES - 2)
                .isSorted();
        assertThat(events)
                .map(TraceEvent::type)
                .filteredOn(List.of(TraceKind.NOMINATED, TraceKind.FOLLOWS)::contains)
                .startsWith(TraceKind.NOMINATED)
                .hasSize(NODES - 1);
    }

    @Test
    void shouldGiveTheSameFiguresWhicheverSingleNodeAnswers() {
        world.manager().kill();
        run(8_000);
        ElectionAccount whole = explain(event -> true);

        assertThat(whole.isWhole()).isTrue();
        for (SimulatedNode node : world.livingNodes()) {
            ElectionAccount partial = explain(event -> event.node().equals(node.uid()));
            assertThat(partial)
                    .extracting(ElectionAccount::former, ElectionAccount::phases)
                    .containsExactly(whole.former(), whole.phases());
            assertThat(partial.lcr().count(Kind.TOKEN)).isEqualTo(whole.lcr().count(Kind.TOKEN));
            assertThat(partial.isWhole())
                    .as("one node cannot know how far the announcement got")
                    .isFalse();
            assertThat(partial.lcr().missingCount()).isPositive();
        }
    }

    @Test
    void shouldSendEveryCountedAnnouncementAlthoughTheNextViewIsQuicker() {
        for (long i = 1; i <= 13; i++) {
            world.startNode(new Uid(i << 50), "laptop-" + i);
        }
        run(8_000);
        List<TraceEvent> sent = new ArrayList<>();
        world.traces(sent::add);
        world.manager().kill();
        run(8_000);

        ElectionAccount account = explain(event -> true);
        assertThat(account.isWhole()).isTrue();
        assertThat(sent)
                .filteredOn(event -> event.isFrom(TraceProtocol.ELECTION) && event.isSending())
                .hasSize(account.messages());
    }

    @Test
    void shouldNotCountAnAnnouncementThatWasCutShortAsALap() {
        List<TraceEvent> sent = new ArrayList<>();
        world.traces(event -> {
            if (event.isFrom(TraceProtocol.ELECTION)
                    && event.isSending()
                    && sent.add(event)
                    && event.is(TraceKind.ELECTED_SENT)
                    && !event.node().equals(event.subject())) {
                world.node(world.nameOf(event.peer())).pause(60_000);
            }
        });
        world.manager().kill();
        run(8_000);

        ElectionAccount account = explain(event -> true);

        assertThat(account.messages()).isEqualTo(sent.size());
        assertThat(account.lcr().count(Kind.ANNOUNCEMENT)).isLessThan(NODES - 1);
        assertThat(account.isWhole()).isFalse();
    }

    @Test
    void shouldElectAndExplainAfterAWildLogicalTime() {
        world.livingNodes().get(0).host().logicalClock().onReceived(Long.MAX_VALUE);
        world.livingNodes().get(1).host().logicalClock().onReceived(Long.MIN_VALUE);
        Uid former = world.manager().uid();

        world.manager().kill();
        run(8_000);

        ElectionAccount account = explain(event -> true);
        assertThat(List.of(account.former(), account.leader()))
                .containsExactly(former, world.manager().uid());
        assertThat(accounts.events(account)).allMatch(event -> event.logicalTime() > 0);
    }

    /** Returns the last election that these of the app's events show. */
    private ElectionAccount explain(Predicate<TraceEvent> isKept) {
        accounts.clear();
        app.events().stream().filter(isKept).forEach(accounts::add);
        List<ElectionAccount> all = accounts.take(Long.MAX_VALUE);
        return all.get(all.size() - 1);
    }
}
