package org.gavel.protocol.auction;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.gavel.protocol.identity.Uid;

/** Holds the participants of an auction in the order in which they joined. */
public final class Bidders {
    /** A snapshot with that many participants and the largest list of lots still fits into a message. */
    public static final int PARTICIPANTS_MAX = 4_096;

    /**
     * A bidder in the room has a paddle but no client. That bidder's ID is this prefix followed by the paddle number.
     */
    private static final long IN_THE_ROOM = 0x7061_6464_6c65_0000L;

    /** A client whose paddle could not be allotted gets one from this number on, far from the allotted ones. */
    private static final int FIRST_SPARE_PADDLE = 9_001;

    private final Map<Uid, Participant> all = new LinkedHashMap<>();

    /** Returns the participant with this ID, or null. */
    public Participant of(Uid uid) {
        return all.get(uid);
    }

    /** Returns the participant with this paddle, or null. */
    public Participant ofPaddle(int paddle) {
        return all.values().stream()
                .filter(one -> one.paddle() == paddle)
                .findFirst()
                .orElse(null);
    }

    /** Returns true if two hold this paddle, as when a clerk has used it before it was allotted to a phone. */
    public boolean isShared(int paddle) {
        return all.values().stream().filter(one -> one.paddle() == paddle).count() > 1;
    }

    static boolean isInTheRoom(Uid uid) {
        return (uid.value() & ~0xffffL) == IN_THE_ROOM;
    }

    /** Returns the ID that stands for a paddle in the room. */
    public static Uid roomId(int paddle) {
        return new Uid(IN_THE_ROOM | paddle);
    }

    /** Returns the paddle that this ID stands for, or 0 if it is a client's ID. */
    public static int roomPaddle(Uid id) {
        return isInTheRoom(id) ? (int) (id.value() ^ IN_THE_ROOM) : 0;
    }

    public Participant inTheRoom(int paddle, String name) {
        return new Participant(roomId(paddle), name, 0, paddle);
    }

    public void put(Participant one) {
        all.put(one.uid(), one);
    }

    public Participant remove(Uid uid) {
        return all.remove(uid);
    }

    /** Returns the reason why this client cannot join under this name, or an empty result if it can. */
    public Optional<Reason> checkAdmission(Uid client, String name) {
        if (all.size() >= Bidders.PARTICIPANTS_MAX && !all.containsKey(client)) {
            return Optional.of(ReasonCode.TOO_MANY_PARTICIPANTS.with(Bidders.PARTICIPANTS_MAX));
        }
        return Participant.checkName(name);
    }

    /** Applies a guest's first command. The rules need the name and paddle, but the guest stays only if accepted. */
    public Outcome admitIfAccepted(Participant guest, Supplier<Outcome> command) {
        put(guest);
        Outcome outcome = command.get();
        if (!outcome.accepted()) {
            remove(guest.uid());
        }
        return outcome;
    }

    /**
     * Returns the participant that the client would become, without adding it. A name that is not blank replaces the
     * old one.
     */
    public Participant admitted(Uid client, String name, boolean withPaddle) {
        Participant known = all.get(client);
        if (known != null) {
            return name.isBlank() ? known : known.withName(name);
        }
        int paddle = withPaddle
                ? 1
                        + all.values().stream()
                                .mapToInt(Participant::paddle)
                                .filter(one -> one >= SaleWord.FIRST_OWN_PADDLE)
                                .max()
                                .orElse(SaleWord.FIRST_OWN_PADDLE - 1)
                : 0;
        return new Participant(client, name.isBlank() ? client.shortForm() : name, 0, paddle);
    }

    /**
     * Returns the participant that the client would become by joining a sale, without adding it.
     *
     * @param wanted the paddle that the cluster allotted, -1 if it could not be asked, or 0 for the sale's next paddle
     */
    public Participant admittedWithPaddle(Uid client, String name, int wanted) {
        Participant next = admitted(client, name, true);
        if (wanted == 0 || all.containsKey(client)) {
            return next;
        }
        boolean valid = wanted >= SaleWord.FIRST_OWN_PADDLE && wanted <= SaleWord.PADDLE_MAX;
        int paddle = valid && ofPaddle(wanted) == null ? wanted : sparePaddle();
        return new Participant(client, next.name(), 0, paddle);
    }

    private int sparePaddle() {
        int highest = all.values().stream().mapToInt(Participant::paddle).max().orElse(0);
        return Math.max(FIRST_SPARE_PADDLE, highest + 1);
    }

    public List<Participant> list() {
        return List.copyOf(all.values());
    }

    public void replaceAll(List<Participant> others) {
        all.clear();
        others.forEach(this::put);
    }
}
