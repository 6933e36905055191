package org.gavel.node.server;

import java.util.List;
import org.gavel.node.server.api.LookupHandler;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.recovery.OwnCopy;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.membership.Origin;
import org.gavel.protocol.membership.OtherGroups;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.wire.Message;

/** Shows the auctions that this node serves to its ring, which knows them only as other groups. */
record AuctionGroups(Auctions auctions, Membership membership, LookupHandler lookups, OwnCopy ownCopy)
        implements OtherGroups {
    @Override
    public void resume() {
        auctions.resume();
    }

    @Override
    public void onRingEntered(long foundation) {
        auctions.onFoundation(foundation);
    }

    @Override
    public long boundTo() {
        return auctions.boundTo();
    }

    @Override
    public boolean isEmpty() {
        return auctions.current() == null;
    }

    @Override
    public boolean isMember(PeerId peer) {
        return auctions.isMember(peer);
    }

    @Override
    public boolean isLeader(NodeRef node) {
        return auctions.all().stream().anyMatch(auction -> auction.isLedBy(node));
    }

    @Override
    public List<NodeRef> membersWith(PeerId peer) {
        return auctions.all().stream()
                .filter(auction -> auction.isMember(peer))
                .flatMap(auction -> auction.members().stream())
                .distinct()
                .toList();
    }

    @Override
    public List<NodeRef> livingMembers() {
        return auctions.all().stream()
                .flatMap(auction -> auction.livingMembers().stream())
                .distinct()
                .toList();
    }

    @Override
    public List<NodeRef> monitored() {
        return auctions.monitored();
    }

    @Override
    public void onMessage(Origin from, Message message) {
        if (message instanceof Message.Over over) {
            auctions.onOver(from.node(), from.group(), over, membership.isReplaced());
        } else if (!(message instanceof AuctionMessage.Attach
                && lookups.answerAttachWithResult(from.node(), from.group()))) {
            auctions.onMessage(from.peer(), from.node(), from.group(), message);
        }
    }

    @Override
    public void onUndelivered(NodeRef peer, long group) {
        auctions.onUndelivered(peer, group);
    }

    @Override
    public void onRoom(NodeRef peer) {
        auctions.onRoom(peer);
    }

    @Override
    public void onDead(Death death) {
        auctions.onDead(death);
    }

    @Override
    public void onAlive(NodeRef node) {
        ownCopy.onPeerReturned();
        auctions.onAlive(node);
    }

    @Override
    public void onReplaced(NodeRef refuser) {
        auctions.askWhoeverMayKnow(refuser);
    }
}
