package org.gavel.protocol.auction.relay;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.identity.Uid;

/**
 * What an auction remembers of one guest whose bids were relayed.
 *
 * @param answers the answers to the guest's latest keys, oldest first
 * @param lots the numbers of the lots on which the guest has had a bid accepted, oldest first; the lot of a single
 *     auction has the empty number
 */
public record GuestMemory(Uid guest, List<FirstAnswer> answers, List<String> lots) {
    public GuestMemory {
        answers = List.copyOf(answers);
        lots = List.copyOf(lots);
    }

    Optional<FirstAnswer> answerTo(long key) {
        return answers.stream().filter(answer -> answer.key() == key).findFirst();
    }

    GuestMemory withoutOldestAnswer() {
        return new GuestMemory(guest, answers.subList(1, answers.size()), lots);
    }

    GuestMemory withoutOldestLot() {
        return new GuestMemory(guest, answers, lots.subList(1, lots.size()));
    }
}
