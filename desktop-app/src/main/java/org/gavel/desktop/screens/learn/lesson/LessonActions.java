package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.text.Spelling;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Plurals;

/** Parses the text after 'Do:' in a lesson file, and implements each action. */
final class LessonActions {
    private static final long MS = 1_000;
    private static final long AUCTION_MS = 3_600_000;
    private static final String BIDDER = "Ada";
    private static final String SELLER = "Sam";
    private static final String IDLE = "all idle nodes";
    private static final String ALL_FOLLOWERS = "all followers";
    private static final int FOLLOWERS = 3;
    private static final double NS_PER_MS = 1e6;

    /**
     * The syntax of one action.
     *
     * @param usage the example shown in the manual and in error messages
     * @param pattern matches the whole line
     */
    private record Form(String usage, Pattern pattern, Factory maker) {}

    private interface Factory {
        /**
         * Creates the action.
         *
         * @throws IllegalArgumentException with a message for the author, if an argument is invalid
         */
        LessonAction of(Matcher found);
    }

    private static final List<Form> FORMS = List.of(
            form("kill WHO", "kill (.+)", found -> toEach(found.group(1), " crashed.", SimulatedNode::kill)),
            form("switch off WHO", "switch off (.+)", found -> switchOff(selector(found.group(1)))),
            form("switch on WHO", "switch on (.+)", found -> switchOn(found.group(1))),
            form(
                    "pause WHO for 10 s",
                    "pause (.+) for (\\d{1,3}) s",
                    found -> pause(found.group(1), Long.parseLong(found.group(2)) * MS)),
            form(
                    "cut off WHO",
                    "cut off (.+?)(?: with (\\p{Lu}\\p{L}*))?",
                    found -> cutOff(found.group(1), found.group(2))),
            form("heal", "heal", found -> fault("The network healed.", LessonActions::heal)),
            form("add node 7000", "add node (?!0000)([0-9a-f]{4})", found -> addNode(found.group(1))),
            form("add 3 nodes", "add (\\d{1,2}) nodes?", found -> addNodes(Integer.parseInt(found.group(1)))),
            form(
                    "delay messages by 30 ms",
                    "delay messages by (\\d{1,3}) ms",
                    found -> delay(Long.parseLong(found.group(1)))),
            form(
                    "lose 20 % of messages",
                    "lose (\\d{1,2}) ?% of messages", found -> lose(Integer.parseInt(found.group(1)))),
            form(
                    "lose the next bid sent to Ben",
                    "lose the next bid sent to (\\p{Lu}\\p{L}*)",
                    found -> loseNextBid(found.group(1))),
            form("let all candidates start together", "let all candidates start together", found -> together()),
            form("let WHO start the election", "let (.+) start the election", found -> initiators(found.group(1))),
            form("watch as Ben", "watch as (\\p{Lu}\\p{L}*)", found -> watch(found.group(1))),
            form("show the logs", "show the logs", found -> show(LogsDiagram::new)),
            form("show the views", "show the views", found -> show(ViewsDiagram::new)),
            form(
                    "show the next join",
                    "show the next join",
                    found -> once("", cluster -> cluster.diagrams()
                            .showNextJoin(cluster.world().nodes().get(0).host().wallClockMs()))),
            form("show the deliveries", "show the deliveries", found -> show(DeliveryDiagram::new)),
            form("show the token count as NAME", "show the token count as (.+)", found -> tokenCount(found.group(1))),
            form("hide the diagram", "hide the diagram", found -> show(cluster -> () -> Diagram.NONE)),
            form("stop the clock", "stop the clock", found -> stopTheClock()),
            form("start an auction", "start an auction", found -> auction()),
            form(
                    "bid 120 as Ada",
                    "bid ([\\d.,]+)(?: as (\\p{Lu}\\p{L}*))?",
                    found -> bid(found.group(1), found.group(2))),
            form("wait 5 s", "wait (\\d{1,3}) s", found -> forMs(false, Long.parseLong(found.group(1)) * MS)),
            form("wait 50 ms", "wait (\\d{1,3}) ms", found -> forMs(false, Long.parseLong(found.group(1)))),
            form("skip 20 s", "skip (\\d{1,3}) s", found -> forMs(true, Long.parseLong(found.group(1)) * MS)),
            form(
                    "wait for a new manager",
                    "wait for a new manager",
                    found -> until(
                            false, (cluster, begunMs) -> cluster.election(true).isPresent())),
            form(
                    "wait for a new auctioneer",
                    "wait for a new auctioneer",
                    found -> until(
                            false, (cluster, begunMs) -> cluster.election(false).isPresent())),
            form(
                    "wait for one ring",
                    "wait for one ring",
                    found -> until(false, (cluster, begunMs) -> cluster.world().isSettled())),
            form(
                    "wait for the deliveries",
                    "wait for the deliveries",
                    found -> until(false, (cluster, begunMs) -> cluster.deliveries()
                            .haveReached(cluster.bids().size()))),
            form(
                    "wait until Cleo delivers the bid",
                    "wait until (\\p{Lu}\\p{L}*) delivers the bid",
                    found -> until(false, (cluster, begunMs) -> cluster.deliveries()
                            .hasReached(found.group(1), cluster.bids().size()))),
            form(
                    "wait until it resumes",
                    "wait until it resumes",
                    found -> until(false, (cluster, begunMs) -> !cluster.hasPausedNodes())),
            form(
                    "wait for two sides",
                    "wait for two sides",
                    found -> until(true, (cluster, begunMs) -> cluster.hasTwoSides())),
            form("wait for the answer", "wait for the answer", found -> answer()),
            form(
                    "wait until 2 followers have the bid",
                    "wait until (\\d) followers? ha(?:s|ve) the bid",
                    found -> until(
                            false,
                            (cluster, begunMs) -> cluster.followersWithBid() >= Integer.parseInt(found.group(1)))),
            form(
                    "wait for the event token-sent",
                    "wait for the event ([a-z-]+)",
                    found -> until(false, (cluster, begunMs) -> cluster.hasTracedSinceFault(found.group(1)))));

    private LessonActions() {}

    private static Form form(String usage, String pattern, Factory maker) {
        return new Form(usage, Pattern.compile("(?i)" + pattern), maker);
    }

    /**
     * Parses an action.
     *
     * @throws IllegalArgumentException with a message that lists the valid actions
     */
    static LessonAction parse(String text) {
        for (Form form : FORMS) {
            Matcher found = form.pattern.matcher(text);
            if (found.matches()) {
                return form.maker.of(found);
            }
        }
        String first = text.split(" ", 2)[0];
        List<String> known = FORMS.stream()
                .map(form -> form.usage.split(" ", 2)[0])
                .distinct()
                .toList();
        String suggestion = known.contains(first)
                ? ""
                : Spelling.nearest(first, known)
                        .map(word -> " (did you mean '" + word + "'?)")
                        .orElse("");
        String usages = FORMS.stream().map(Form::usage).collect(Collectors.joining("; "));
        throw new IllegalArgumentException(
                "'" + text + "' is not a known action" + suggestion + "; write one of: " + usages);
    }

    // ---------------------------------------------------------------- kinds of steps

    private interface Done {
        boolean at(LessonCluster cluster, long begunMs);
    }

    /** A step that only waits. */
    private abstract static class Wait implements LessonAction {
        @Override
        public String begin(LessonCluster cluster) {
            return "";
        }
    }

    private static LessonAction once(String sentence, Consumer<LessonCluster> action) {
        return cluster -> {
            action.accept(cluster);
            return sentence;
        };
    }

    /** Wraps an action as a fault, so that the next change of leader is attributed to it. */
    private static LessonAction fault(String sentence, Consumer<LessonCluster> action) {
        return once(sentence, cluster -> {
            cluster.faulted();
            action.accept(cluster);
        });
    }

    private static LessonAction until(boolean fastForward, Done done) {
        return new Wait() {
            @Override
            public boolean isDone(LessonCluster cluster, long begunMs) {
                return done.at(cluster, begunMs);
            }

            @Override
            public boolean canFastForward() {
                return fastForward;
            }
        };
    }

    private static NodeSelector selector(String text) {
        return NodeSelector.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' does not name a node; write " + NodeSelector.USAGE));
    }

    // ---------------------------------------------------------------- actions

    /** Acts on some nodes. The student reads their names, followed by the predicate. */
    private static LessonAction toNodes(
            String predicate,
            Function<LessonCluster, List<SimulatedNode>> selector,
            BiConsumer<LessonCluster, List<SimulatedNode>> action) {
        return cluster -> {
            List<SimulatedNode> nodes = selector.apply(cluster);
            cluster.faulted();
            cluster.choose(nodes);
            action.accept(cluster, nodes);
            return (nodes.isEmpty() ? "No node" : SimulatedNode.names(nodes)) + predicate;
        };
    }

    private static LessonAction switchOff(NodeSelector selector) {
        return toNodes(
                " lost power.",
                cluster -> selector.in(cluster).stream()
                        .filter(SimulatedNode::isAlive)
                        .toList(),
                LessonCluster::switchOff);
    }

    private static LessonAction toEach(String text, String predicate, Consumer<SimulatedNode> action) {
        NodeSelector selector = selector(text);
        return toNodes(
                predicate,
                cluster -> selector.in(cluster).stream()
                        .filter(SimulatedNode::isAlive)
                        .toList(),
                (cluster, nodes) -> nodes.forEach(action));
    }

    /** Restarts nodes. 'all nodes' means all that are switched off, and '2 nodes' means the first two of those. */
    private static LessonAction switchOn(String text) {
        return toNodes(" started again.", selector(text)::stoppedIn, LessonCluster::switchOn);
    }

    /**
     * Partitions the network.
     *
     * @param bidder a bidder on the isolated side, or null; all other bidders reach both sides
     */
    private static LessonAction cutOff(String text, String bidder) {
        String predicate =
                " lost the connection to the other nodes" + (bidder == null ? "." : ", and so did " + bidder + ".");
        return toNodes(predicate, selector(text)::in, (cluster, side) -> {
            cluster.cutOff(side);
            List<SimulatedHost> here =
                    new ArrayList<>(side.stream().map(SimulatedNode::host).toList());
            if (bidder != null) {
                here.add(cluster.bidder(bidder).host());
            }
            cluster.world()
                    .partition(
                            here,
                            cluster.world().nodes().stream()
                                    .filter(node -> !side.contains(node))
                                    .map(SimulatedNode::host)
                                    .toList());
        });
    }

    private static void heal(LessonCluster cluster) {
        cluster.cutOff(List.of());
        cluster.world().heal();
    }

    private static LessonAction pause(String text, long ms) {
        NodeSelector selector = selector(text);
        return toNodes(
                " froze for " + ms / MS + " s.",
                cluster -> selector.in(cluster).stream()
                        .filter(SimulatedNode::isAlive)
                        .toList(),
                (cluster, nodes) -> nodes.forEach(node -> cluster.pause(node, ms)));
    }

    private static LessonAction addNode(String digits) {
        return toNodes(
                " started, with the ID " + digits + ".",
                cluster -> List.of(cluster.world().startNode(ShortIds.parse(digits))),
                (cluster, nodes) -> {});
    }

    private static LessonAction addNodes(int count) {
        return fault(Plurals.count(count, "new node") + " started.", cluster -> cluster.startNodes(count));
    }

    private static LessonAction loseNextBid(String client) {
        return once("", cluster -> cluster.loseNextBidTo(client));
    }

    /** The candidates are an auction's followers if the lesson has an auction, and otherwise the idle nodes. */
    private static LessonAction together() {
        return cluster ->
                initiators(cluster.auctionId().isEmpty() ? IDLE : ALL_FOLLOWERS).begin(cluster);
    }

    /** The election is the auctioneer's if a follower is to start it, and otherwise the manager's. */
    private static LessonAction initiators(String text) {
        NodeSelector selector = selector(text);
        return once("", cluster -> {
            List<SimulatedNode> chosen = selector.in(cluster);
            List<SimulatedNode> followers = selector(ALL_FOLLOWERS).in(cluster);
            List<SimulatedNode> candidates = Collections.disjoint(chosen, followers)
                    ? selector(IDLE).in(cluster).stream()
                            .filter(node -> node.facts().isMember())
                            .toList()
                    : followers;
            new Initiators(cluster.world(), candidates, chosen).arm();
        });
    }

    private static LessonAction watch(String name) {
        return new LessonAction() {
            @Override
            public String begin(LessonCluster cluster) {
                cluster.deliveries().watch(name);
                cluster.bidder(name).join(cluster.auctionId());
                return "";
            }

            @Override
            public boolean isDone(LessonCluster cluster, long begunMs) {
                return cluster.bidder(name).unanswered() == 0;
            }
        };
    }

    private static LessonAction show(Function<LessonCluster, DiagramSource> source) {
        return once("", cluster -> cluster.diagrams().show(source.apply(cluster)));
    }

    private static LessonAction tokenCount(String name) {
        return show(cluster -> {
            Diagram counts = cluster.diagrams().tokenCounts().add(name, cluster.eventsSinceAsked());
            return () -> counts;
        });
    }

    private static LessonAction stopTheClock() {
        return new Wait() {
            @Override
            public boolean settles() {
                return false;
            }
        };
    }

    private static LessonAction delay(long ms) {
        long ns = (long) (ms * NS_PER_MS);
        return faults(
                "From now on, messages take up to " + ms + " ms.",
                faults -> faults.withDelayNs(
                        Math.max(Faults.NONE.minDelayNs(), ns / 2), Math.max(Faults.NONE.maxDelayNs(), ns)));
    }

    private static LessonAction lose(int percent) {
        return faults(
                "From now on, the network loses " + percent + " % of the messages.",
                faults -> faults.withLoss(percent));
    }

    /** Changes the network's faults for the rest of the run. */
    private static LessonAction faults(String sentence, UnaryOperator<Faults> change) {
        return once(sentence, cluster -> cluster.world()
                .faults(change.apply(cluster.world().faults())));
    }

    private static LessonAction forMs(boolean fastForward, long ms) {
        return new Wait() {
            @Override
            public boolean isDone(LessonCluster cluster, long begunMs) {
                return cluster.world().nowMs() >= begunMs + ms;
            }

            @Override
            public boolean canTimeOut() {
                return false;
            }

            @Override
            public boolean canFastForward() {
                return fastForward;
            }
        };
    }

    private static LessonAction auction() {
        return new LessonAction() {
            @Override
            public String begin(LessonCluster cluster) {
                cluster.start(cluster.bidder(SELLER)
                        .start(cluster.world().settings().items().get(0).id(), AUCTION_MS));
                return "An auction started.";
            }

            @Override
            public boolean isDone(LessonCluster cluster, long begunMs) {
                // Neither the manager nor the auctioneer can be a follower.
                int available = cluster.world().livingNodes().size() - 2;
                return cluster.auction()
                                .filter(state -> state.phase() == AuctionPhase.RUNNING)
                                .isPresent()
                        && cluster.world().followers(cluster.auctionId()).size() >= Math.min(FOLLOWERS, available);
            }
        };
    }

    private static LessonAction answer() {
        return new Wait() {
            @Override
            public boolean isDone(LessonCluster cluster, long begunMs) {
                return cluster.bids().stream().allMatch(bid -> bid.answer().isDone());
            }

            @Override
            public String outcome(LessonCluster cluster) {
                return cluster.lastBid().map(LessonCluster.Bid::sentence).orElse("");
            }
        };
    }

    private static LessonAction bid(String amount, String name) {
        long cents = Money.parse(amount);
        String bidder = Optional.ofNullable(name).orElse(BIDDER);
        return once(
                bidder + " bid " + MoneyFormat.PLAIN.format(cents) + ".",
                cluster -> cluster.bid(cluster.bidder(bidder), cents));
    }
}
