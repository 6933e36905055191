package org.gavel.desktop.model;

import org.gavel.desktop.model.election.Flight;
import org.gavel.protocol.identity.Uid;

/**
 * A message of the election that is on show, at the place where it is drawn. A message may rest on its link while
 * another one is explained.
 *
 * @param id is the same for one message from tick to tick
 * @param kind what the message is
 * @param candidate the ID that it carries; NOBODY for a token that only starts the election
 * @param from the sender
 * @param to the receiver
 * @param progress 0 at the sender, 1 at the receiver
 * @param fate what the receiver has done with it; PASSED until it has arrived
 * @param comparison the IDs that the receiver has compared, such as "55e2 &lt; b04f"; empty until it has arrived
 */
public record TokenView(
        long id,
        Flight.Kind kind,
        Uid candidate,
        Uid from,
        Uid to,
        double progress,
        Flight.Fate fate,
        String comparison) {}
