package org.gavel.desktop.screens.election;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gavel.desktop.model.Accounts;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupAccount;
import org.gavel.desktop.model.GroupAccount.State;
import org.gavel.desktop.model.GroupMember;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Presence;
import org.gavel.desktop.model.Remedy;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;

/**
 * Keeps the votes and logs of an electing group at the step on show. The nodes' reports at that instant may already
 * contain the winner's first entries and its new voters.
 *
 * @param view the cluster as it is drawn in the step
 * @param isDecided whether the step shows the new leader
 */
record StepAccounts(ClusterView view, ElectionScript script, boolean isDecided) {
    /**
     * Returns the accounts for the step.
     *
     * @param origin the accounts just before the election ended
     */
    Accounts project(Accounts origin) {
        UnaryOperator<GroupAccount> atStep = account -> isElecting(account) ? rewind(account, origin) : account;
        return new Accounts(
                atStep.apply(view.accounts().ring()),
                view.accounts().auctions().stream().map(atStep).toList());
    }

    /** An election that has not finished has no consequences to hide. */
    private boolean isElecting(GroupAccount account) {
        return script.isFinished()
                && account.isOfRing() == script.isOfRing()
                && account.auctionId().equals(script.auctionId())
                && account.member(script.leader()).isPresent();
    }

    /** The earlier voters elected the winner, if the app saw them. A step at which a quorum was missing stays so. */
    private GroupAccount rewind(GroupAccount now, Accounts origin) {
        return Stream.concat(origin.all().filter(this::isElecting), Stream.of(now))
                .map(before -> withVotersOf(before, now))
                .filter(account -> !account.lacksQuorum())
                .findFirst()
                .orElse(now);
    }

    private GroupAccount withVotersOf(GroupAccount before, GroupAccount now) {
        return new GroupAccount(
                now.auctionId(),
                now.group(),
                now.title(),
                isDecided ? State.SERVING : State.ELECTING,
                isDecided ? script.leader() : Uid.NOBODY,
                before.members().stream().map(member -> member(member, now)).toList(),
                before.needed(),
                before.isCounted(),
                new Remedy(false, List.of(), 0, List.of(), false));
    }

    private GroupMember member(GroupMember before, GroupAccount now) {
        Optional<GroupMember> current = now.member(before.uid());
        Optional<NodeView> node = view.node(before.uid());
        Presence presence = current.map(GroupMember::presence)
                .or(() -> node.map(one -> Presence.of(one, view.power())).filter(own -> own != Presence.RESPONDING))
                .orElse(before.presence());
        boolean hasCrashed = before.uid().equals(script.former())
                && script.cause() == Cause.ENDED
                && node.filter(one -> one.health().isLiving()).isEmpty();
        return new GroupMember(
                before.uid(),
                before.name(),
                before.vote(),
                hasCrashed ? Presence.DOWN : presence,
                current.filter(one -> isDecided).flatMap(GroupMember::log).or(before::log),
                node.map(NodeView::seenMsAgo).orElse(before.seenMsAgo()));
    }
}
