package org.gavel.node.server.recovery;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventProfile;

/** Works out which computers an event lists once it has continued with the nodes that answer. */
final class RemainingComputers {
    private final List<Computer> givenUp;
    private EventProfile profile;

    RemainingComputers(EventProfile before, Continuation.Request request) {
        givenUp = before.computers().stream()
                .filter(computer -> request.copies().stream().noneMatch(copy -> copy.isOf(computer)))
                .toList();
        profile = new EventProfile(
                        before.fields(),
                        before.computers().stream()
                                .filter(one -> !givenUp.contains(one))
                                .toList())
                .with(before.notingRemovedWhileOff(givenUp));
        CopyStatus writer = request.copies().get(0);
        for (CopyStatus copy : request.copies()) {
            boolean isNewcomer = !copy.computer().isEmpty() && copy.computer().equals(request.newcomer());
            if (copy == writer || isNewcomer) {
                giveVote(copy);
            }
            if (isNewcomer && givenUp.size() == 1) {
                profile = profile.with(new EventChange.RenameComputer(
                        Uid.parseHex(copy.computer()), givenUp.get(0).name()));
            }
        }
    }

    /** Lists the computer with this node. One that was leaving stays, because the event now depends on it. */
    private void giveVote(CopyStatus copy) {
        Optional<Computer> listed =
                profile.computers().stream().filter(copy::isOf).findFirst();
        if (listed.filter(computer -> computer.votesWith(copy.nodeId())).isEmpty()) {
            profile = profile.with(new EventChange.PutComputer(
                    copy.computer().isEmpty()
                            ? listed.map(Computer::id).orElse(copy.nodeId())
                            : Uid.parseHex(copy.computer()),
                    listed.map(Computer::platform).orElse(Computer.Platform.current()),
                    List.of(copy.nodeId()),
                    Departure.NONE));
        }
    }

    List<Computer> givenUp() {
        return givenUp;
    }

    EventProfile profile() {
        return profile;
    }
}
