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

    /** So many of these voters must be available. A group has several needs while its voters are being changed. */
    record Need(List<GroupMember> voters, int needed) {
        List<GroupMember> absent() {
            return with(voters, NodePresence.DOWN, NodePresence.SILENT);
        }

        /** Returns how many of the absent ones may stay away. */
        int spare() {
            return voters.size() - needed;
        }
    }

    /** Returns the least that meets all needs, whichever of the candidates the user chooses. */
    static Remedy of(List<Need> needs, boolean heal, Predicate<GroupMember> mayBeUnplugged) {
        List<Need> unmet = needs.stream()
                .filter(need -> need.absent().size() > need.spare())
                .toList();
        int spare = unmet.stream().mapToInt(Need::spare).min().orElse(0);
        List<GroupMember> candidates = unmet.stream()
                .flatMap(need -> need.absent().stream())
                .distinct()
                .toList();
        List<GroupMember> voters = needs.stream()
                .flatMap(need -> need.voters().stream())
                .distinct()
                .toList();
        return spare < 0
                ? GIVE_UP
                : new Remedy(
                        heal
                                || !with(voters, NodePresence.CUT_OFF, NodePresence.ISOLATED)
                                        .isEmpty(),
                        with(voters, NodePresence.FROZEN, NodePresence.STARTING),
                        candidates.size() - spare,
                        candidates,
                        false,
                        candidates.stream().anyMatch(mayBeUnplugged));
    }

    private static List<GroupMember> with(List<GroupMember> voters, NodePresence one, NodePresence other) {
        return voters.stream()
                .filter(voter -> voter.presence() == one || voter.presence() == other)
                .toList();
    }
}
