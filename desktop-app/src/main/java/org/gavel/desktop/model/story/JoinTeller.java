package org.gavel.desktop.model.story;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Tells how a node has found the ring and was admitted to it. */
final class JoinTeller implements Teller {
    /** A node asks the manager at once when it is answered. An older answer was to an earlier search. */
    private static final long SEARCH_MS = 5_000;

    @Override
    public boolean isAnchor(TraceEvent event) {
        return event.is(TraceKind.ADMITTED) && event.facts() != null;
    }

    /** The manager hands over to a higher ID after three heartbeats, and at most every 10 s. */
    @Override
    public long openMs() {
        return 20_000;
    }

    @Override
    public Optional<Story> tell(Draft draft) {
        TraceEvent admitted = draft.anchor;
        Uid node = admitted.peer();
        Uid manager = admitted.node();
        String name = PlainText.line(admitted.peerName());
        ClusterView joined = draft.views.after(admitted.atMs(), view -> view.node(node)
                .filter(one -> one.health().isLiving() && one.status().isMember())
                .isPresent());
        NodeView joiner = joined.node(node).orElse(null);
        TraceEvent asked = draft.evidence
                .lastBefore(
                        admitted, TraceKind.LEARNER, event -> event.subject().equals(node))
                .orElse(null);
        if (joiner == null || asked == null) {
            return Optional.empty();
        }
        List<TraceEvent> answers = answers(draft, asked);
        long beganMs = answers.stream().mapToLong(TraceEvent::atMs).reduce(asked.atMs(), Math::min);
        draft.show(with(draft.views.before(beganMs), joiner), Set.of(node));
        search(draft, name, answers);

        draft.note(node, "joining");
        draft.step(
                Stage.JOIN_REQUEST,
                name + " asks the manager, " + draft.name(manager) + ", to admit it",
                "Only the manager changes the members, so that all of them see the same changes in the same order.",
                List.of(asked),
                event -> Transfer.Kind.JOIN_REQUEST.between(node, manager));
        draft.step(
                Stage.LOG,
                draft.name(manager) + " sends " + name + " the ring's log",
                "The log holds the members, the auctions and their results. Until it has all of it, the node has no vote.",
                List.of(asked),
                event -> Transfer.Kind.LOG.between(manager, node));
        draft.step(
                Stage.LOG,
                name + " has stored the log",
                "It is now as up to date as the members, so the manager can add it.",
                draft
                        .evidence
                        .lastBefore(admitted, TraceKind.CAUGHT_UP, event -> event.peer()
                                .equals(node))
                        .stream()
                        .toList(),
                event -> Transfer.Kind.STORED.between(node, manager));

        draft.note(node, "");
        draft.show(joined);
        newView(draft, name);
        draft.election(Links.RING_GROUP, admitted.atMs(), account -> true)
                .filter(next -> next.account().leader().equals(node)
                        && next.account().former().equals(manager)
                        && !next.account().cause().isFailure())
                .ifPresent(next -> {
                    draft.show(draft.views.before(next.account().sinceMs()));
                    draft.include(next, draft.views.after(next.atMs(), view -> true));
                });
        String how = answers.isEmpty() ? draft.name(manager) + " admitted it" : "It found the ring by broadcast";
        return draft.finish(
                StoryKind.NODE_JOINS,
                node,
                new Story.Summary(name, " joined the ring", how + ". Its ID is " + node.shortForm(), false));
    }

    /** Returns each member's answer to this search, and none to an earlier one of the same node. */
    private static List<TraceEvent> answers(Draft draft, TraceEvent asked) {
        TraceEvent admitted = draft.anchor;
        Predicate<TraceEvent> isOfNode = event -> event.peer().equals(admitted.peer());
        long sinceMs = draft.evidence
                .inGroup(admitted, TraceKind.ADMITTED)
                .filter(isOfNode.and(event -> event.atMs() < admitted.atMs()))
                .mapToLong(TraceEvent::atMs)
                .reduce(asked.atMs() - SEARCH_MS, Math::max);
        return Draft.once(
                draft.evidence
                        .inGroup(admitted, TraceKind.HELLO_ANSWERED)
                        .filter(isOfNode.and(event -> event.atMs() > sinceMs && event.atMs() <= admitted.atMs())),
                TraceEvent::node);
    }

    private static void search(Draft draft, String name, List<TraceEvent> answers) {
        Uid node = draft.anchor.peer();
        draft.note(node, "searching");
        draft.step(
                Stage.HELLO,
                name + " is in no ring, so it broadcasts Hello",
                "A UDP broadcast goes to every node on this network, so it needs no address.",
                answers,
                event -> Transfer.Kind.HELLO.between(node, Uid.NOBODY));
        draft.step(
                Stage.ANSWERS,
                Draft.list(answers.stream().map(event -> draft.name(event.node())), "members")
                        + (answers.size() == 1 ? " answers" : " answer") + " with the manager's address",
                "One answer is enough. If none came, the searching nodes would form a ring of their own.",
                answers,
                event -> Transfer.Kind.HELLO_REPLY.between(event.node(), node));
    }

    private static void newView(Draft draft, String name) {
        TraceEvent admitted = draft.anchor;
        TraceEvent.Facts view = admitted.facts();
        List<TraceEvent> installed = Draft.once(
                Stream.concat(Stream.of(admitted), draft.evidence.inGroup(admitted, TraceKind.VIEW))
                        .filter(event -> view.equals(event.facts())),
                TraceEvent::node);
        draft.step(
                Stage.NEW_VIEW,
                "View " + view.index() + " includes " + name + ", and the ring closes around it",
                "A view is the list of members. It is an entry of the log, and counts once a majority has stored it.",
                installed,
                event -> Transfer.Kind.VIEW
                        .between(admitted.node(), event.node())
                        .labelled("View " + view.index()));
    }

    /** The app may not have heard the node yet, or may still take it for crashed. */
    private static ClusterView with(ClusterView view, NodeView joiner) {
        Stream<NodeView> others =
                view.nodes().stream().filter(node -> !node.uid().equals(joiner.uid()));
        NodeView searching = joiner.with(Role.IDLE, "", NodeHealth.ALIVE, false);
        return view.with(Stream.concat(others, Stream.of(searching)).toList(), view.elections());
    }
}
