package org.gavel.protocol.heartbeat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;

/**
 * Asks the members of a group one question, round after round, and collects those that agree. Verdicts and pre-votes
 * both use it (protocol.md section 5, rules 4 and 8).
 */
public final class Poll {
    /** A round asks this many members at once, and more only as they agree. That bounds a futile poll. */
    static final int WINDOW = 16;

    private final Consumer<NodeRef> ask;
    private final int askedPerAgreement;
    private final Set<PeerId> agreeing = new LinkedHashSet<>();
    private final List<NodeRef> unasked = new ArrayList<>();
    private int rounds;

    /** Creates a poll that asks this many further members for each one that agrees. */
    public Poll(Consumer<NodeRef> ask, int askedPerAgreement) {
        this.ask = ask;
        this.askedPerAgreement = askedPerAgreement;
    }

    /** Asks those that have not agreed yet. Each round begins with other members. */
    public void beginRound(List<NodeRef> members) {
        unasked.clear();
        members.stream().filter(member -> !agreeing.contains(member.peer())).forEach(unasked::add);
        Collections.rotate(unasked, -WINDOW * rounds++);
        askNext(WINDOW);
    }

    /** Records a member's latest answer. */
    public void onAnswer(PeerId member, boolean agrees) {
        if (!agrees) {
            agreeing.remove(member);
        } else if (agreeing.add(member)) {
            askNext(askedPerAgreement);
        }
    }

    /** Records the members that have agreed in somebody else's poll. */
    void adopt(Collection<PeerId> members) {
        agreeing.addAll(members);
        unasked.removeIf(member -> agreeing.contains(member.peer()));
    }

    /** Forgets the answers, so that a long poll does not add up a majority that never existed at one time. */
    public void expire() {
        agreeing.clear();
    }

    public Set<PeerId> agreeing() {
        return Collections.unmodifiableSet(agreeing);
    }

    private void askNext(int count) {
        for (int i = 0; i < count && !unasked.isEmpty(); i++) {
            ask.accept(unasked.remove(0));
        }
    }
}
