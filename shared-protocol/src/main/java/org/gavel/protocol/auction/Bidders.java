package org.gavel.protocol.auction;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.identity.Uid;

/** Holds the participants of an auction in the order in which they joined. */
final class Bidders {
    /**
     * A bidder in the room has a paddle but no client. That bidder's ID is this prefix followed by the paddle number.
     */
    private static final long IN_THE_ROOM = 0x7061_6464_6c65_0000L;

    private final Map<Uid, Participant> all = new LinkedHashMap<>();

    /** Returns the participant with this ID, or null. */
    Participant of(Uid uid) {
        return all.get(uid);
    }

    /** Returns the participant with this paddle, or null. */
    Participant ofPaddle(int paddle) {
        return all.values().stream()
                .filter(one -> one.paddle() == paddle)
                .findFirst()
                .orElse(null);
    }

    static boolean isInTheRoom(Uid uid) {
        return (uid.value() & ~0xffffL) == IN_THE_ROOM;
    }

    Participant inTheRoom(int paddle, String name) {
        return new Participant(new Uid(IN_THE_ROOM | paddle), name, 0, paddle);
    }

    void put(Participant one) {
        all.put(one.uid(), one);
    }

    Participant remove(Uid uid) {
        return all.remove(uid);
    }

    /** Returns the reason why this client cannot join under this name, or an empty result if it can. */
    Optional<Reason> checkAdmission(Uid client, String name) {
        if (all.size() >= AuctionState.PARTICIPANTS_MAX && !all.containsKey(client)) {
            return Optional.of(ReasonCode.TOO_MANY_PARTICIPANTS.with(AuctionState.PARTICIPANTS_MAX));
        }
        return Participant.checkName(name);
    }

    /**
     * Returns the participant that the client would become, without adding it. A name that is not blank replaces the
     * old one.
     */
    Participant admitted(Uid client, String name, boolean withPaddle) {
        Participant known = all.get(client);
        if (known != null) {
            return name.isBlank() ? known : known.withName(name);
        }
        int paddle = withPaddle
                ? 1
                        + all.values().stream()
                                .mapToInt(Participant::paddle)
                                .filter(one -> one >= Sale.FIRST_OWN_PADDLE)
                                .max()
                                .orElse(Sale.FIRST_OWN_PADDLE - 1)
                : 0;
        return new Participant(client, name.isBlank() ? client.shortForm() : name, 0, paddle);
    }

    List<Participant> list() {
        return List.copyOf(all.values());
    }

    void replaceAll(List<Participant> others) {
        all.clear();
        others.forEach(this::put);
    }
}
