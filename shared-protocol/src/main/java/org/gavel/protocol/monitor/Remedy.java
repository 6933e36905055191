package org.gavel.protocol.monitor;

import java.util.List;
import java.util.function.Predicate;

/**
 * What gives a group its quorum back. All parts are needed together.
 *
 * @param heal whether a fault of the network must end
 * @param waitFor the nodes that return by themselves
 * @param count how many of the candidates must be brought back; any choice will do
 * @param candidates the voters that are down or silent
 * @param giveUp whether too many logs are lost, so that only an operator's command can help
 * @param reconnect whether a candidate may need more than a restart, because it or its whole machine is silent
 */
public record Remedy(
        boolean heal,
        List<GroupMember> waitFor,
        int count,
        List<GroupMember> candidates,
        boolean giveUp,
        boolean reconnect) {
    public static final Remedy NONE = new Remedy(false, List.of(), 0, List.of(), false, false);
    public static final Remedy GIVE_UP = new Remedy(false, List.of(), 0, List.of(), true, false);

    /** Returns the remedy that makes this many of these voters available. */
    static Remedy of(List<GroupMember> voters, int needed, boolean heal, Predicate<GroupMember> mayBeUnplugged) {
        List<GroupMember> candidates = with(voters, NodePresence.DOWN, NodePresence.SILENT);
        int count = Math.max(0, needed - (voters.size() - candidates.size()));
        return count > candidates.size()
                ? GIVE_UP
                : new Remedy(
                        heal
                                || !with(voters, NodePresence.CUT_OFF, NodePresence.ISOLATED)
                                        .isEmpty(),
                        with(voters, NodePresence.FROZEN, NodePresence.STARTING),
                        count,
                        count == 0 ? List.of() : candidates,
                        false,
                        count > 0 && candidates.stream().anyMatch(mayBeUnplugged));
    }

    private static List<GroupMember> with(List<GroupMember> voters, NodePresence one, NodePresence other) {
        return voters.stream()
                .filter(voter -> voter.presence() == one || voter.presence() == other)
                .toList();
    }
}
