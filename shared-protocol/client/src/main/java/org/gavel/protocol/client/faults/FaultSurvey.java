package org.gavel.protocol.client.faults;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/**
 * One search for the nodes and their faults. It asks the nodes themselves, because a manager knows only its own side of
 * a partition.
 */
public final class FaultSurvey {
    /**
     * The result of a survey.
     *
     * @param silent the addresses that were asked directly and did not answer
     */
    public record Findings(List<Message.FaultSurveyReply> replies, List<Address> silent) {}

    private static final long ROUND_MS = 150;
    /** After the first answer, the survey lasts at least this long, in case broadcasts are lost. */
    private static final long LISTEN_MS_MIN = 450;
    /** It waits this long for a member that the others name, which may be dead or paused. */
    private static final long LISTEN_MS_MAX = 1_500;

    private final Host host;
    private final Links links;
    private final Message.FaultSurvey question;
    private final long deadlineMs;
    private final Set<Address> expected;
    private final Set<Address> answered = new LinkedHashSet<>();
    private final Map<String, Message.FaultSurveyReply> replies = new TreeMap<>();
    private final CompletableFuture<Findings> result = new CompletableFuture<>();
    private long firstAnswerMs;

    FaultSurvey(Host host, Links links, Collection<Address> known, long timeoutMs) {
        this.host = host;
        this.links = links;
        question = new Message.FaultSurvey(host.random());
        deadlineMs = host.nowMs() + timeoutMs;
        expected = new LinkedHashSet<>(known);
    }

    CompletableFuture<Findings> start() {
        round();
        return result;
    }

    void onReply(Message.FaultSurveyReply reply) {
        if (reply.nonce() == question.nonce()) {
            firstAnswerMs = replies.isEmpty() ? host.nowMs() : firstAnswerMs;
            replies.put(reply.node().uid().toString(), reply);
            answered.add(reply.node().address());
            expected.addAll(reply.members());
        }
    }

    private void round() {
        expected.removeAll(answered);
        if (replies.isEmpty() && host.nowMs() >= deadlineMs) {
            result.completeExceptionally(new NoAnswerException(("no node answered. " + host.outlook()).strip()));
        } else if (!replies.isEmpty()
                && host.nowMs() - firstAnswerMs >= (expected.isEmpty() ? LISTEN_MS_MIN : LISTEN_MS_MAX)) {
            result.complete(new Findings(List.copyOf(replies.values()), List.copyOf(expected)));
        } else {
            links.broadcast(Links.NODE_GROUP, question);
            expected.forEach(address -> links.sendUnreliable(address, PeerId.UNKNOWN, Links.NODE_GROUP, question));
            host.schedule(ROUND_MS, this::round);
        }
    }
}
