package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.gavel.desktop.feed.steps.StepFilter;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.SurveyCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SimulatedFeedTest {
    private static final long SEED = 7;

    private static final Uid ME = new Uid(7);

    private final SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), SEED, 5, ME, "mika");
    private final ClusterModel model = new ClusterModel();

    @AfterEach
    void close() {
        feed.close();
    }

    private ClusterView await(String what, Predicate<ClusterView> condition) {
        return VirtualTime.sees("seed " + SEED + ": " + what, () -> model.absorb(feed.take()), condition);
    }

    private ClusterView settled() {
        feed.speed(SimulatedFeed.SPEED_MAX);
        return await("five agree", view -> view.alive() == 5 && view.leaders().agreed() && view.nodes().stream().allMatch(n -> n.status().phase() == NodePhase.MEMBER));
    }

    private static NodeView manager(ClusterView view) {
        return view.nodes().stream().filter(node -> node.role() == Role.INM && node.health() == NodeHealth.ALIVE).findFirst().orElse(null);
    }

    @Test
    void shouldElectAnotherManagerWhenTheFirstIsKilledAndTakeItBackAfterItsRestart() {
        NodeView first = manager(settled());
        VirtualTime.answer(feed.nodes().kill(first.uid()));
        await("another INM, seen with its election", view -> manager(view) != null && !manager(view).uid().equals(first.uid()) && view.elections().scripts().stream().anyMatch(script -> script.former().equals(first.uid())));
        await("the killed one is shown dead", view -> view.node(first.uid()).orElseThrow().health() == NodeHealth.DEAD);
        VirtualTime.answer(feed.nodes().restart(first.uid()));
        await("all five again", view -> view.alive() == 5);
    }

    @Test
    void shouldGoOnWithTheAcceptedBidAfterAPowerCutOfAll() {
        settled();
        String auctionId = VirtualTime.answer(feed.house().start(new StartRequest("lamp", 600_000, null, null, null, true, null))).auctionId();
        VirtualTime.answer(feed.house().bid(auctionId, 9_000, null));
        VirtualTime.answer(feed.nodes().cutPower());
        ClusterView off = await("all are shown dead", view -> view.nodes().stream().allMatch(node -> node.health() == NodeHealth.DEAD));
        NodeView first = off.nodes().stream().filter(node -> node.role() == Role.FOLLOWER).findFirst().orElseThrow();
        VirtualTime.answer(feed.nodes().restart(first.uid()));
        await("it stands still", view -> view.market().standstill(auctionId).filter(copies -> copies.here() == 1).isPresent());
        off.nodes().stream().filter(node -> !node.uid().equals(first.uid())).forEach(node -> VirtualTime.answer(feed.nodes().restart(node.uid())));
        await("an active", view -> active(view) != null);
        assertThat(VirtualTime.answer(feed.house().bid(auctionId, 9_100, null)).accepted()).as("less than an increment above the bid of before").isFalse();
    }

    /** The window hears a status every two seconds; the members know of a death, and have another active, long before it misses two of them. */
    @Test
    void shouldShowAKilledActiveDeadAsSoonAsItsSuccessorServes() {
        settled();
        VirtualTime.answer(feed.house().start(StartRequest.of("lamp", 600_000)));
        NodeView killed = active(await("an active", view -> active(view) != null));
        feed.speed(1);
        VirtualTime.answer(feed.nodes().kill(killed.uid()));
        ClusterView after = await("another active", view -> {
            assertThat(view.nodes().stream().filter(node -> node.role() == Role.ACTIVE && node.health().isLiving()).count()).isLessThanOrEqualTo(1);
            return active(view) != null && !active(view).uid().equals(killed.uid());
        });
        assertThat(after.node(killed.uid()).orElseThrow().health()).isEqualTo(NodeHealth.DEAD);
        assertThat(after.alive()).isEqualTo(4);
        assertThat(after.groups().get(0).followers()).isLessThanOrEqualTo(3);
    }

    private static NodeView active(ClusterView view) {
        return view.nodes().stream().filter(node -> node.role() == Role.ACTIVE && node.health() == NodeHealth.ALIVE).findFirst().orElse(null);
    }

    /** The window tells its own bids by its uid: under another it would say that whoever leads was outbid, by their own name. */
    @Test
    void shouldBidUnderTheUidOfThePersonAtTheWindow() {
        settled();
        String auctionId = VirtualTime.answer(feed.house().start(new StartRequest("lamp", 600_000, null, null, null, true, null))).auctionId();
        assertThat(VirtualTime.answer(feed.house().bid(auctionId, 9_000, null)).outcome().by()).isEqualTo(ME.toString());
        Uid other = new Uid(8);
        feed.introduce(other, "tove");
        await("the new name speaks", view -> VirtualTime.answer(feed.house().bid(auctionId, 20_000, null)).outcome().by().equals(other.toString()));
    }

    @Test
    void shouldStandStillWhilePausedAndGoOneEventFurtherByAStep() {
        settled();
        feed.paused(true);
        await("the dial has turned", view -> feed.dials().paused());
        long still = feed.take().nowMs();
        assertThat(feed.take().nowMs()).isEqualTo(still);
        long before = feed.take().eventsTotal();
        VirtualTime.answer(feed.nodes().kill(manager(model.absorb(feed.take())).uid()));
        feed.step();
        await("one event", view -> feed.take().eventsTotal() > before);
        assertThat(feed.dials().paused()).isTrue();
    }

    /** A client that finds no node asks which other clusters are in reach, in a datagram without a link's header. */
    @Test
    void shouldStepOnWhileAClientSurveysTheNetwork() {
        feed.paused(true);
        CompletableFuture<StepReport> report = feed.inspect(steps -> {
            SimulatedHost surveyor = steps.run().world().newHost("surveyor");
            byte[] question = SurveyCodec.question(1);
            surveyor.execute(() -> surveyor.broadcast(question, question.length));
            return steps.run().stepper().step(StepFilter.DEFAULT);
        });

        assertThat(report.join()).isInstanceOf(StepReport.Advanced.class);
    }

    @Test
    void shouldDropItsWaitingTasksWhenItIsClosed() throws InterruptedException {
        CompletableFuture<Thread> busy = new CompletableFuture<>();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        AtomicBoolean ranLater = new AtomicBoolean();
        feed.stage(world -> {
            busy.complete(Thread.currentThread());
            closed.join();
        });
        Thread simulation = busy.join();
        feed.stage(world -> ranLater.set(true));
        feed.close();
        closed.complete(null);
        simulation.join();
        assertThat(ranLater).isFalse();
    }

    @Test
    void shouldShowBothSidesOfACutAndOneRingAfterItHasHealed() {
        ClusterView view = settled();
        Uid manager = manager(view).uid();
        Set<Uid> minority = Set.of(view.nodes().stream().map(NodeView::uid).filter(uid -> !uid.equals(manager)).findFirst().orElseThrow(), manager);
        List<Uid> rest = view.nodes().stream().map(NodeView::uid).filter(uid -> !minority.contains(uid)).toList();
        feed.nodes().inject(FaultPlans.partition(List.of(List.copyOf(minority), rest), InjectedFault.DURATION_MS_MAX));
        await("two sides", v -> v.sides().size() == 2);
        feed.nodes().healAll();
        await("one ring", v -> v.sides().isEmpty() && v.leaders().agreed() && v.alive() == 5);
    }

    /** Who rehearses an evening needs somebody who bids. */
    @Test
    void shouldSendPeopleToASale() {
        settled();
        String saleId = VirtualTime.answer(feed.house().startSale(SaleRequest.of("evening", "An evening", new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL)))).auctionId();
        VirtualTime.answer(feed.house().say(saleId, SaleWord.lots(List.of(aLot("1", "Lamp").start(1_000).build()))));
        VirtualTime.answer(feed.house().say(saleId, SaleWord.begin()));
        await("a bid", view -> VirtualTime.answer(feed.house().sale(saleId)).lot("1").bids() > 0);
    }
}
