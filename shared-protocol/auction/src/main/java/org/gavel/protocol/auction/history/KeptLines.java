package org.gavel.protocol.auction.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.identity.Uid;

/**
 * Chooses the lines that a full lot keeps: the newest, all purchases, and about half as many older ones, so that a
 * flood of bids does not wipe out the other bidders.
 */
final class KeptLines {
    /** Of the lines that have this in common, the later ones are worth more. */
    private record Subject(Uid bidder, Kind kind, boolean isAutomatic) {
        static Subject of(HistoryLine line) {
            return new Subject(line.bidder().id(), line.kind(), line.source() == Source.MAXIMUM);
        }
    }

    /** @param rank how many later lines have the same subject */
    private record Candidate(int position, int rank) {}

    private KeptLines() {}

    /** Keeps each bidder's last line of each kind while there is room, and always those of the high bidder. */
    static BitSet forReading(List<HistoryLine> lines, int newest) {
        BitSet kept = needed(lines, newest);
        Set<Subject> seen = new HashSet<>();
        Uid leader = leader(lines);
        for (int i = lines.size() - newest - 1; i >= 0; i--) {
            HistoryLine line = lines.get(i);
            boolean hasRoom = seen.size() < newest / 2 || line.bidder().id().equals(leader);
            if (!kept.get(i) && !line.struck() && hasRoom && seen.add(Subject.of(line))) {
                kept.set(i);
            }
        }
        return kept;
    }

    /**
     * Shares the room evenly, so that only those who have sent the most commands lose any. Once they are removed, a
     * replay is exact again. A replay works the automatic bids out again, so only each bidder's last one stays.
     */
    static BitSet forReplay(List<HistoryLine> lines, int newest) {
        BitSet kept = needed(lines, newest);
        Map<Subject, Integer> later = new HashMap<>();
        List<Candidate> candidates = new ArrayList<>();
        Uid leader = leader(lines);
        for (int i = lines.size() - newest - 1; i >= 0; i--) {
            HistoryLine line = lines.get(i);
            if (kept.get(i) || line.struck() && !Strikes.isCommand(line)) {
                continue;
            }
            // Mere changes of a maximum must not displace the maximum that has placed the bid.
            boolean placedBid = line.kind() == Kind.MAXIMUM && lines.get(i + 1).seq() == line.seq();
            Subject subject = placedBid ? new Subject(line.bidder().id(), Kind.MAXIMUM, true) : Subject.of(line);
            int rank = later.merge(subject, 1, Integer::sum) - 1;
            if (rank == 0 && line.bidder().id().equals(leader)) {
                kept.set(i);
            } else if (rank == 0 || line.source() != Source.MAXIMUM) {
                candidates.add(new Candidate(i, rank));
            }
        }
        candidates.stream()
                .sorted(Comparator.comparingInt(Candidate::rank))
                .limit(newest / 2)
                .forEach(candidate -> kept.set(candidate.position));
        return kept;
    }

    private static BitSet needed(List<HistoryLine> lines, int newest) {
        BitSet needed = new BitSet();
        for (int i = 0; i < lines.size(); i++) {
            HistoryLine line = lines.get(i);
            needed.set(i, i >= lines.size() - newest || line.kind() == Kind.PURCHASE && !line.struck());
        }
        return needed;
    }

    private static Uid leader(List<HistoryLine> lines) {
        return lines.stream()
                .filter(HistoryLine::isStandingBid)
                .map(line -> line.bidder().id())
                .reduce(Uid.NOBODY, (earlier, later) -> later);
    }
}
