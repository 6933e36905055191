package org.gavel.protocol.election;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.wire.ElectionRecord.Part;

/** The ring as one member sees it: order of the view, who stands for election, who is believed dead or was skipped. */
final class ElectionRing {
    private final Uid self;
    private final ElectionListener listener;
    private ViewId view = ViewId.NONE;
    private List<NodeRef> members = List.of();
    private Set<Uid> candidates = Set.of();
    private int selfAt = -1;
    /** These are subsets of {@link #members}, of these very starts. */
    private final Map<Uid, Part> skipped = new LinkedHashMap<>();
    /** Those of the dead that a token or an announcement has named since their verdict. */
    private final Set<Uid> namedDead = new LinkedHashSet<>();

    ElectionRing(Uid self, ElectionListener listener) {
        this.listener = listener;
        this.self = self;
    }

    /**
     * Installs a ring, and returns true if its view is a new one. The same view only refreshes the candidates. The
     * bootstrap election has no view that fixes its members, so they are always replaced.
     */
    boolean install(ViewId newView, List<NodeRef> ringInOrder, Set<Uid> newCandidates) {
        boolean first = members.isEmpty();
        if (!first && view.isNewerThan(newView)) {
            return false;
        }
        candidates = Set.copyOf(newCandidates);
        boolean joined = selfAt < 0 && ringInOrder.stream().anyMatch(m -> m.uid().equals(self));
        boolean isNew = first || joined || !newView.equals(view);
        if (!isNew && !newView.equals(ViewId.NONE)) {
            return false;
        }
        namedDead.removeIf(uid -> ringInOrder.stream().noneMatch(m -> m.sameStart(memberOf(uid))));
        view = newView;
        members = List.copyOf(ringInOrder);
        selfAt = -1;
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).uid().equals(self)) {
                selfAt = i;
            }
        }
        skipped.clear();
        return isNew;
    }

    ViewId view() {
        return view;
    }

    int size() {
        return members.size();
    }

    boolean selfIsMember() {
        return selfAt >= 0;
    }

    /** The member that is exactly this start, or null. */
    NodeRef member(PeerId peer) {
        NodeRef found = memberOf(peer.uid());
        return found != null && found.incarnation() == peer.incarnation() ? found : null;
    }

    /** True for a named candidate; for all members once every named candidate is believed dead (protocol.md section 6). */
    boolean selfIsCandidate() {
        return selfIsMember() && (candidates.contains(self) || areCandidatesGone());
    }

    List<NodeRef> members() {
        return members;
    }

    /** Returns the members between this one and its successor, with the reason why each gets no token. */
    Map<Uid, Part> passedOver() {
        Map<Uid, Part> passed = new LinkedHashMap<>();
        NodeRef next = successor();
        for (int step = 1; step < (next == null ? members.size() : stepsTo(next)); step++) {
            NodeRef member = members.get((selfAt + step) % members.size());
            passed.put(member.uid(), listener.health().isDead(member) ? Part.DEAD : skipped.getOrDefault(member.uid(), Part.SILENT));
        }
        return passed;
    }

    /** The next member in ring order that is neither dead nor skipped; null when this one is alone. */
    NodeRef successor() {
        for (int step = 1; selfIsMember() && step < members.size(); step++) {
            NodeRef next = members.get((selfAt + step) % members.size());
            if (!listener.health().isDead(next) && !skipped.containsKey(next.uid())) {
                return next;
            }
        }
        return null;
    }

    /** Returns the other members in ring order, beginning behind this one. */
    List<NodeRef> successors() {
        return IntStream.range(1, selfIsMember() ? members.size() : 0).mapToObj(step -> members.get((selfAt + step) % members.size())).toList();
    }

    Waits waits() {
        return listener.waits(members.size());
    }

    boolean othersAreDead() {
        return members.stream().allMatch(m -> m.uid().equals(self) || listener.health().isDead(m));
    }

    boolean isDead(Uid uid) {
        NodeRef member = memberOf(uid);
        return member != null && listener.health().isDead(member);
    }

    private boolean areCandidatesGone() {
        return members.stream().noneMatch(m -> candidates.contains(m.uid()) && !listener.health().isDead(m));
    }

    /** Returns true if this member, which has just died, was the successor until then. */
    boolean wasSuccessor(NodeRef dead) {
        NodeRef next = successor();
        return !skipped.containsKey(dead.uid()) && (next == null || stepsTo(dead) < stepsTo(next));
    }

    private int stepsTo(NodeRef member) {
        return Math.floorMod(members.indexOf(member) - selfAt, members.size());
    }

    /** Candidate or nominee, and dead by our verdict. True once for each verdict: one that is named once more, in a later epoch, lives, and may take over like any other. */
    boolean isNamedThoughDead(Uid nominee) {
        return isDead(nominee) && namedDead.add(nominee);
    }

    void markAlive(Uid uid) {
        namedDead.remove(uid);
        skipped.remove(uid);
    }

    void skip(Uid uid, Part why) {
        skipped.put(uid, why);
    }

    /** A sign of life from one that was skipped: it gets tokens again. */
    void unskip(Uid uid) {
        skipped.remove(uid);
    }

    NodeRef memberOf(Uid uid) {
        for (NodeRef member : members) {
            if (member.uid().equals(uid)) {
                return member;
            }
        }
        return null;
    }
}
