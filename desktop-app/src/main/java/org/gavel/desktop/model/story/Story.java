package org.gavel.desktop.model.story;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.Script;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;

/**
 * Something that has happened in the cluster, step by step. While its events are still arriving, a newer story with the
 * same ID replaces this one.
 *
 * @param auctionId the auction in which it plays; empty for the manager's group
 * @param frames what the ring shows in each of the steps
 * @param clients the names of the clients that take part
 * @param election the election that it includes, or null
 */
public record Story(
        Id id,
        String auctionId,
        Summary summary,
        List<Step> steps,
        List<Frame> frames,
        Map<Uid, String> clients,
        Election election)
        implements Script {

    /**
     * Identifies a story by the event that has made it one.
     *
     * @param subject the node or client that it is about, or NOBODY
     * @param entry the log entry that the event concerns, or 0
     * @param atMs the time of that event, on the feed's clock
     */
    public record Id(StoryKind kind, Uid subject, Uid reporter, long logicalTime, long entry, long atMs) {}

    /**
     * A story in one line.
     *
     * @param who the emphasised beginning of the headline
     * @param what the rest of the headline
     * @param isRoutine true if it needs no line of its own
     */
    public record Summary(String who, String what, String detail, boolean isRoutine) {
        public String headline() {
            return who + what;
        }
    }

    /**
     * The picture of one step.
     *
     * @param outsiders the nodes that are not in the ring yet
     */
    public record Frame(ClusterView picture, Set<Uid> outsiders, List<Transfer> transfers) {}

    public StoryKind kind() {
        return id.kind();
    }

    public long atMs() {
        return id.atMs();
    }

    @Override
    public boolean isFinished() {
        return true;
    }

    /** Returns the stages that it has, in their order. */
    public List<Stage> stages() {
        return steps.stream().map(Step::stage).distinct().toList();
    }
}
