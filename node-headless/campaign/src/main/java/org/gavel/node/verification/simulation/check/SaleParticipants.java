package org.gavel.node.verification.simulation.check;

import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.gavel.protocol.identity.Uid;

/**
 * The participants in the {@link ReferenceSale}: bidders with their own client, and bidders in the room with a paddle.
 */
final class SaleParticipants {
    private static final int FIRST_OWN_PADDLE = 501;
    private static final int FIRST_SPARE_PADDLE = 9_001;
    /** The ID prefix of a bidder in the room. The paddle number fills the low bits. */
    private static final long ROOM_BIDDER_PREFIX = 0x7061_6464_6c65_0000L;

    private static final class Person {
        private final int paddle;
        private String name;
        private long bids;

        Person(int paddle, String name) {
            this.paddle = paddle;
            this.name = name;
        }
    }

    private final Map<Uid, Person> people = new LinkedHashMap<>();

    void join(Uid who, String name) {
        Person known = people.computeIfAbsent(who, uid -> new Person(nextOwnPaddle(), uid.shortForm()));
        known.name = name.isBlank() ? known.name : name;
    }

    /** @param allotted the paddle that the join asks for; 0 for the next one, and -1 for a spare one */
    void join(Uid who, String name, int allotted) {
        if (allotted != 0 && !people.containsKey(who)) {
            boolean free = allotted > 0 && people.values().stream().noneMatch(one -> one.paddle == allotted);
            people.put(
                    who, new Person(free ? allotted : Math.max(FIRST_SPARE_PADDLE, nextOwnPaddle()), who.shortForm()));
        }
        join(who, name);
    }

    /** Adds a guest of a web node, unless that guest already takes part. */
    void admit(Uid who, String name, int paddle) {
        people.putIfAbsent(who, new Person(paddle, name));
    }

    /** Returns true if this ID belongs to a participant with a client of its own. */
    boolean hasClient(Uid who) {
        return people.containsKey(who) && who.value() != (ROOM_BIDDER_PREFIX | people.get(who).paddle);
    }

    private int nextOwnPaddle() {
        return Math.max(
                FIRST_OWN_PADDLE,
                1 + people.values().stream().mapToInt(one -> one.paddle).max().orElse(0));
    }

    /** Removes a participant, unless it has bid and may get a bill. Returns false if it is not a participant. */
    boolean leave(Uid who) {
        Person known = people.get(who);
        if (known != null && known.bids == 0) {
            people.remove(who);
        }
        return known != null;
    }

    /** Returns the ID of the bidder with this paddle. */
    Uid paddleHolder(int paddle) {
        return people.entrySet().stream()
                .filter(one -> one.getValue().paddle == paddle)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(new Uid(ROOM_BIDDER_PREFIX | paddle));
    }

    boolean isShared(int paddle) {
        return people.values().stream().filter(one -> one.paddle == paddle).count() > 1;
    }

    /** Returns a participant's paddle, or 0 for anybody else. */
    int paddleOf(Uid who) {
        return people.containsKey(who) ? people.get(who).paddle : 0;
    }

    /** Returns the paddle under which somebody bids, who need not have joined yet. */
    int paddleOf(Uid who, int given) {
        return people.containsKey(who) ? paddleOf(who) : given > 0 ? given : nextOwnPaddle();
    }

    void name(int paddle, String name) {
        people.computeIfAbsent(paddleHolder(paddle), uid -> new Person(paddle, "")).name = name;
    }

    /** @param paddle the paddle in the room, or 0 for a bid from the bidder's own client */
    void bids(Uid who, int paddle) {
        if (paddle == 0) {
            join(who, "");
        }
        people.computeIfAbsent(who, uid -> new Person(paddle, "")).bids++;
    }

    /** Returns whether a name or paddle number refers to this bidder, who need not have joined yet. */
    boolean isCalled(String wanted, Uid who, int paddle) {
        Person known = people.get(who);
        String seller = spelling(wanted);
        return known != null && !known.name.isEmpty() && seller.equals(spelling(known.name))
                || seller.matches("(paddle ?)?(# ?)?0*" + paddleOf(who, paddle));
    }

    /** Removes the differences that do not count in a name of Latin letters, which all simulated names are. */
    private static String spelling(String name) {
        StringBuilder plain = new StringBuilder();
        for (char c : Normalizer.normalize(name.replace('´', '\'').replace('İ', 'I'), Normalizer.Form.NFKC)
                .toCharArray()) {
            if (Character.isDigit(c)) {
                plain.append(Character.getNumericValue(c));
            } else if ("`‘’ʼ".indexOf(c) >= 0) {
                plain.append('\'');
            } else if ("„“”«»".indexOf(c) >= 0) {
                plain.append('"');
            } else if (Character.getType(c) == Character.DASH_PUNCTUATION) {
                plain.append('-');
            } else if (Character.getType(c) != Character.FORMAT) {
                plain.append(c);
            }
        }
        return plain.toString()
                .strip()
                .replaceAll(" +", " ")
                .toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT);
    }

    /** Returns the participant's name, or an empty string if it is unknown. */
    String nameOf(Uid who) {
        return people.containsKey(who) ? people.get(who).name : "";
    }

    /** Returns a digest of each participant that has bid. */
    List<String> digests() {
        return people.values().stream()
                .filter(one -> one.bids > 0)
                .map(one -> SaleDigest.bidder(one.paddle, one.name, one.bids))
                .toList();
    }
}
