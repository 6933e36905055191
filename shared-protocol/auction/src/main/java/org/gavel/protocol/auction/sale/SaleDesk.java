package org.gavel.protocol.auction.sale;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.identity.Uid;

/** Decides who the clerks of a sale are. The organiser is always one of them. */
final class SaleDesk {
    private final Uid organiser;
    private final Bidders bidders;
    private final Set<Uid> clerks = new LinkedHashSet<>();
    private boolean closed;

    SaleDesk(Uid organiser, Bidders bidders) {
        this.organiser = organiser;
        this.bidders = bidders;
    }

    boolean isClerk(Uid client) {
        return client.equals(organiser) || clerks.contains(client);
    }

    /** Makes a client a clerk at its own request. */
    CommandResult volunteer(Uid client) {
        return closed && !isClerk(client) ? CommandResult.rejected(ReasonCode.DESK_CLOSED) : add(client, null);
    }

    /** Makes a participant a clerk at the request of another clerk. */
    CommandResult admit(String bidderId) {
        Participant admitted = bidderId.matches("[0-9a-f]{16}") ? bidders.of(Uid.parseHex(bidderId)) : null;
        return admitted == null || Participant.isInTheRoom(admitted.uid())
                ? CommandResult.rejected(ReasonCode.CANNOT_ADMIT)
                : add(admitted.uid(), admitted);
    }

    private CommandResult add(Uid client, Participant named) {
        if (clerks.size() >= SaleSnapshot.CLERKS_MAX && !isClerk(client)) {
            return CommandResult.rejected(ReasonCode.TOO_MANY_CLERKS, SaleSnapshot.CLERKS_MAX);
        }
        clerks.add(client);
        return CommandResult.doneFor(named);
    }

    /** Closes the desk to everybody but the organiser, or opens it again. */
    CommandResult setClosed(Uid client, boolean close) {
        if (!client.equals(organiser)) {
            return CommandResult.rejected(ReasonCode.ORGANISER_ONLY);
        }
        closed = close;
        if (close) {
            clerks.clear();
        }
        return CommandResult.done(null);
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns the clerks in addition to the organiser. */
    List<Uid> clerks() {
        return List.copyOf(clerks);
    }

    void restore(SaleSnapshot snapshot) {
        clerks.clear();
        clerks.addAll(snapshot.clerks());
        closed = snapshot.deskClosed();
    }
}
