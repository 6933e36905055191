package org.gavel.desktop.pictures;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import org.gavel.desktop.feed.NodeCommands;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.wire.InjectedFault;

/** Causes each fault in a lab of three machines with two auctions, and offers what follows to a camera. */
final class LabTour {
    private static final int MACHINES = 3;
    private static final long AUCTION_MS = 3_600_000;
    private static final long FAULT_MS = InjectedFault.DURATION_MS_MAX;
    private static final long PAUSE_MS = 12_000;

    /** Each fault hits the auctioneer of the first auction, or its machine, unless its name says otherwise. */
    enum Fault {
        KILL,
        KILL_MANAGER,
        /** Kills the auctioneer together with all voters but one, which pauses the auction. */
        KILL_VOTERS,
        PAUSE,
        ISOLATE,
        UNPLUG,
        PARTITION,
        MAJORITY_LOST,
        ONE_WAY,
        LOSS,
        DELAY
    }

    private final Studio studio;
    private final Tour.Camera camera;

    LabTour(Studio studio, Tour.Camera camera) {
        this.studio = studio;
        this.camera = camera;
    }

    /** Starts nodes whose IDs are scattered over the machines, as random ones are. */
    static void startNodes(World world, int count) {
        Random ids = new Random(count);
        for (int i = 0; i < count; i++) {
            world.startNode(new Uid(ids.nextLong()), "lab-computer-" + (i % MACHINES + 1));
        }
    }

    void run(Sample sample, List<Fault> faults) {
        take("idle");
        for (String item : List.of("lamp", "violin")) {
            String id = studio.answer(studio.app().house().start(StartRequest.of(item, AUCTION_MS)))
                    .auctionId();
            Tour.accepted(studio.answer(studio.inWorld(
                    world -> studio.bidder(world, sample.name("Ada")).bid(id, sample.cents(95), null))));
        }
        studio.pass(3_000);
        studio.awaitText("#" + ClusterIds.VOTES, "takes bids");
        take("healthy");
        for (Fault fault : faults) {
            String name = fault.name().toLowerCase(Locale.ROOT);
            cause(fault).join();
            studio.pass(3_000);
            take(name + "-begun");
            settle();
            if (fault == Fault.KILL_VOTERS) {
                studio.awaitText("#" + ClusterIds.VOTES, "bidding is paused");
            }
            take(name);
            studio.app().feed().nodes().healAll().join();
            settle();
            take(name + "-healed");
        }
    }

    /** Lets the cluster react, and skips the elections that the app plays. */
    private void settle() {
        studio.pass(8_000);
        studio.passUntil("no election is played", () -> {
            boolean playing = studio.shows("election-skip");
            if (playing) {
                ((ButtonBase) studio.app().scene().lookup("#election-skip")).fire();
            }
            return !playing;
        });
    }

    private CompletableFuture<Void> cause(Fault fault) {
        studio.passUntil(
                "the auction has an auctioneer",
                () -> !studio.view().groups().get(0).active().isNobody());
        Uid auctioneer = studio.view().groups().get(0).active();
        String machine = nodes(node -> node.uid().equals(auctioneer)).get(0).machine();
        Predicate<SimulatedNode> local = node -> node.machine().equals(machine);
        List<Uid> side = uids(local);
        List<Uid> others = uids(local.negate());
        NodeCommands commands = studio.app().feed().nodes();
        return switch (fault) {
            case KILL -> commands.kill(auctioneer);
            case KILL_MANAGER ->
                commands.kill(
                        uids(node -> Role.of(node.status().role()) == Role.INM).get(0));
            case KILL_VOTERS -> killVoters();
            case PAUSE -> commands.inject(Map.of(auctioneer, InjectedFault.of(InjectedFault.Kind.PAUSE, PAUSE_MS)));
            case ISOLATE -> commands.inject(Map.of(auctioneer, InjectedFault.of(InjectedFault.Kind.ISOLATE, FAULT_MS)));
            case UNPLUG -> silence(local);
            case PARTITION -> commands.inject(FaultPlans.partition(List.of(side, others), FAULT_MS));
            case MAJORITY_LOST -> silence(local.negate());
            case ONE_WAY -> commands.inject(FaultPlans.oneWay(side, others, FAULT_MS));
            case LOSS -> commands.inject(FaultPlans.loss(side, 30, FAULT_MS));
            case DELAY -> commands.inject(FaultPlans.delay(side, 100, 400, FAULT_MS));
        };
    }

    private CompletableFuture<Void> killVoters() {
        GroupAccount account =
                studio.view().accounts().inFocus(studio.view().groups().get(0).auctionId());
        TestWindow.run(() -> studio.app().selectedAuction().set(account.auctionId()));
        Uid survivor = account.voters().get(account.voters().size() - 1).uid();
        return CompletableFuture.allOf(account.members().stream()
                .map(GroupMember::uid)
                .filter(uid -> !uid.equals(survivor))
                .map(studio.app().feed().nodes()::kill)
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> silence(Predicate<SimulatedNode> wanted) {
        return studio.inWorld(world -> {
            world.livingNodes().stream().filter(wanted).forEach(SimulatedNode::powerOff);
            return CompletableFuture.completedFuture(null);
        });
    }

    private List<SimulatedNode> nodes(Predicate<SimulatedNode> wanted) {
        return studio.inWorld(
                world -> world.livingNodes().stream().filter(wanted).toList());
    }

    private List<Uid> uids(Predicate<SimulatedNode> wanted) {
        return nodes(wanted).stream().map(SimulatedNode::uid).toList();
    }

    private void take(String state) {
        camera.accept(state, studio.app().scene());
        // The ring leaves out a label that has no room, which a check of the visible texts cannot notice.
        if (!TestWindow.call(() ->
                studio.app().scene().getRoot().lookupAll(".node-label").stream().allMatch(Node::isVisible))) {
            throw new AssertionError("a node has no label in the state " + state);
        }
    }
}
