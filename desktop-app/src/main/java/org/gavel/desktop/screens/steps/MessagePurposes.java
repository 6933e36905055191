package org.gavel.desktop.screens.steps;

import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.wire.Message;

/** Says in one sentence what each message is for. */
final class MessagePurposes {
    private MessagePurposes() {}

    static String of(Message message) {
        return switch (message.type()) {
            case APPLICATION -> ofAuctions((AuctionMessage) message);
            case HELLO -> "A starting node looks for the cluster.";
            case HELLO_REPLY -> "A member tells a newcomer who the manager is.";
            case ANNOUNCE -> "The manager announces that its cluster exists.";
            case REFUSED -> "The sender turns the receiver away.";
            case HEARTBEAT -> "The sender shows that it is still running.";
            case PROBE -> "The sender asks whether a node is still running.";
            case PROBE_REPLY -> "The probed node is still running.";
            case PROBE_REQUEST, OVERDUE -> "The sender asks a witness to probe a silent node.";
            case UNREACHABLE -> "A witness cannot reach the silent node either.";
            case VERDICT -> "The sender declares a node dead.";
            case GOODBYE -> "The sender is shutting down.";
            case TOKEN -> "A candidate's ID travels round the ring.";
            case ELECTED -> "The winner's ID travels round the ring once more.";
            case TOKEN_ACK -> "The next node on the ring confirms a token.";
            case ELECTION_STALE -> "The token belongs to an older view or epoch.";
            case MULTICAST -> "One message goes to every member, in its sender's order.";
            case MULTICAST_ACK -> "A member confirms the multicasts that it has received from one origin.";
            case STABILITY -> "The sender says which multicasts all members have, and may name one that lags.";
            case PREPARE -> "The election's winner asks for a promise for its epoch.";
            case PROMISE -> "A voter rejects older epochs from now on, and describes its log.";
            case PROMISE_REFUSED -> "A voter cannot promise this epoch.";
            case FETCH -> "The winner asks for the most up-to-date log.";
            case FETCHED -> "A voter sends the entries that the winner lacks.";
            case TOOK_OVER -> "The new leader records how it was elected, for those who watch.";
            case APPEND -> "The leader sends new entries, and says what is committed.";
            case HELD -> "A replica acknowledges the entries that it has stored.";
            case MISMATCH -> "The replica's log does not fit the leader's entries.";
            case SNAPSHOT_PIECE -> "The leader sends its state to a replica that is far behind.";
            case FENCED -> "A replica tells a former leader that its epoch is over.";
            case DOUBTFUL -> "A replica cannot vouch for its stored data.";
            case JOIN_REQUEST -> "A node asks to join the ring.";
            case OVER -> "The receiver is no longer a member of this group.";
            case SUBMIT -> "A bidder sends a command to the auctioneer.";
            case RESEND_FROM -> "The auctioneer asks for commands that it has missed.";
            case ANSWER -> "The auctioneer repeats its answer to a repeated command.";
            case DELIVERED -> "The auctioneer sends committed entries, which answer the bids in them.";
            case DELIVERED_UP_TO -> "A bidder confirms the entries that it has received.";
            case NOTICE -> "The auctioneer tells a bidder of a pause or its end.";
            case SUBSCRIBE, RECALL -> "The app asks a node for reports.";
            case STATUS, TRACES, RECALLED -> "A node reports to the app.";
            case FAULT, FAULT_SURVEY -> "A user injects a fault, or asks about faults.";
            case FAULT_REPLY, FAULT_SURVEY_REPLY -> "A node answers a request about faults.";
            case WORD_WANTED -> "A node asks for the operator's signature.";
            case WORD -> "The operator signs a command.";
            case FITNESS -> "The manager checks that a node with a higher ID reaches the others well.";
            case PATH_CHECK -> "The sender tests a path to a peer.";
            case PROCESS_CHECK -> "The sender checks whether two processes share an ID.";
            case RELAY, RELAYED -> "A datagram takes a detour through a third node.";
            case FORGOTTEN -> "An operator has removed a node permanently.";
            case PRE_VOTE -> "A voter asks whether another one lacks a leader too.";
            case PRE_VOTE_REPLY -> "A voter says whether it lacks a leader too.";
            case LOSS_QUERY -> "The sender asks whether a node has lost its log.";
            case LOSS_REPLY -> "A node says whether it has lost its log.";
            case KEPT_DOWN -> "A machine reports a node that it does not restart.";
        };
    }

    private static String ofAuctions(AuctionMessage message) {
        return switch (message.wireType()) {
            case LOOKUP -> "A client looks for the manager or an auctioneer.";
            case LOOKUP_REPLY -> "A node tells a client whom to ask.";
            case ASSIGN -> "The manager gives an auction to a node.";
            case ASSIGN_REPLY -> "A node accepts or declines an auction.";
            case ACTIVE_REPORT, COPY_REPORT -> "A node tells the manager how its auction stands.";
            case NEED_MEMBER -> "An auctioneer asks the manager for another node.";
            case REPLACEMENT -> "The manager names an idle node, if there is one.";
            case FINISHED -> "A node reports an auction's result to the manager.";
            case REQUEST -> "A client asks the manager for something.";
            case REPLY, CROWD_REPLY -> "A node answers a client's request.";
            case ATTACH -> "A bidder asks to follow an auction's log.";
            case ATTACHED -> "The auctioneer starts to send its log to a bidder.";
            case DETACHED -> "The sender does not serve this bidder.";
            case RECOVER -> "The manager asks a node to continue an auction alone.";
        };
    }
}
