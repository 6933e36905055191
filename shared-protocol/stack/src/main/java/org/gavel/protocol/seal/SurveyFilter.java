package org.gavel.protocol.seal;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.SurveyCodec;

/**
 * Asks which clusters are in reach, and answers that question for a node. It works outside the encryption, because the
 * one who asks knows no cluster yet. All other datagrams pass to the cluster's own filter.
 */
final class SurveyFilter implements Door {
    /** A node answers this many questions a second, across all senders. That is enough for a class. */
    static final int ANSWERS_PER_SECOND = 50;
    /** Answers for further clusters are ignored. */
    static final int CLUSTERS_MAX = 64;

    /** A few machines are enough to tell on which network a cluster is. */
    private static final int RESPONDENTS_MAX = 32;

    private record Key(String name, boolean secured, boolean compatible) {}

    private final Door inner;
    private final Sides sides;
    private final Map<Key, ClusterListing> heard = new HashMap<>();
    private final Map<String, Set<Integer>> respondents = new HashMap<>();
    /** Is 0 until this host has asked. */
    private long nonce;

    private long secondEndsMs = Long.MIN_VALUE;
    private int answers;
    private long refused;

    SurveyFilter(Door inner, Sides sides) {
        this.inner = inner;
        this.sides = sides;
    }

    @Override
    public void send(Address to, byte[] datagram, int length) {
        inner.send(to, datagram, length);
    }

    @Override
    public void onDatagram(Address from, byte[] datagram, int length) {
        if (!SurveyCodec.isSurvey(datagram, length)) {
            inner.onDatagram(from, datagram, length);
        } else if (SurveyCodec.isQuestion(datagram, length)) {
            answer(from, SurveyCodec.nonce(datagram));
        } else if (nonce != 0 && SurveyCodec.nonce(datagram) == nonce) {
            SurveyCodec.listing(datagram, length).ifPresent(listing -> note(from, listing));
        } else {
            refused++;
        }
    }

    private void answer(Address to, long asked) {
        if (mayAnswer()) {
            sides.listing().ifPresent(listing -> {
                byte[] answer = SurveyCodec.answer(asked, listing);
                sides.toNetwork(to, answer, answer.length);
            });
        }
    }

    private boolean mayAnswer() {
        long nowMs = sides.nowMs();
        if (nowMs >= secondEndsMs) {
            secondEndsMs = nowMs + 1_000;
            answers = 0;
        }
        return answers++ < ANSWERS_PER_SECOND;
    }

    /** Every node answers, and the one that reaches the most members describes its cluster best. */
    private void note(Address from, ClusterListing listing) {
        Key key = new Key(listing.name(), listing.secured(), listing.compatible());
        if (heard.size() < CLUSTERS_MAX || heard.containsKey(key)) {
            heard.merge(key, listing, (one, other) -> other.nodes() > one.nodes() ? other : one);
            Set<Integer> senders = respondents.computeIfAbsent(listing.name(), name -> new HashSet<>());
            if (senders.size() < RESPONDENTS_MAX) {
                senders.add(from.ipv4());
            }
        }
    }

    @Override
    public void survey() {
        nonce = nonce == 0 ? sides.secret() | 1 : nonce;
        byte[] question = SurveyCodec.question(nonce);
        sides.toNetwork(null, question, question.length);
    }

    @Override
    public List<ClusterListing> surveyed() {
        return heard.values().stream()
                .sorted(Comparator.comparing(ClusterListing::name)
                        .thenComparing(ClusterListing::secured)
                        .thenComparing(ClusterListing::compatible))
                .toList();
    }

    @Override
    public Set<Integer> respondents(String cluster) {
        return Set.copyOf(respondents.getOrDefault(cluster, Set.of()));
    }

    @Override
    public String senderKey() {
        return inner.senderKey();
    }

    @Override
    public long refused() {
        return refused + inner.refused();
    }
}
