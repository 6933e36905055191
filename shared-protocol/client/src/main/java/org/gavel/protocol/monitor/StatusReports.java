package org.gavel.protocol.monitor;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus.LogReport;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.GroupReport.State;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.Replicas;

/**
 * Reads a {@link GroupReport} from the fields of a status that carry it. A recording from before version 0.7 has no
 * state, so this class, and no other, reads one from a notice.
 */
public final class StatusReports {
    /** A recording may lack a member's log. */
    private static final LogStatus NO_LOG =
            new LogStatus(GroupStatus.Role.FOLLOWER, 0, 0, 0, List.of(), "", null, null);

    private StatusReports() {}

    /** Returns nothing while the node is in no ring. */
    public static Optional<GroupReport> ofRing(NodeStatus status) {
        LogReport details = status.details() == null ? null : status.details().ringLog();
        return status.ringLog() == null && status.view().isEmpty()
                ? Optional.empty()
                : Optional.of(read(
                        Objects.requireNonNullElse(status.ringLog(), NO_LOG),
                        details,
                        status.inm(),
                        status.role() == Duty.INM));
    }

    /** Returns nothing while the node serves no auction. */
    public static Optional<GroupReport> ofAuction(NodeStatus status) {
        LogReport details = status.details() == null ? null : status.details().auctionLog();
        return Optional.ofNullable(status.auction())
                .map(log -> read(
                        log,
                        details,
                        details == null ? "" : details.leader(),
                        status.role() == Duty.ACTIVE || log.role() == GroupStatus.Role.SERVING));
    }

    private static GroupReport read(LogStatus log, LogReport details, String leader, boolean leads) {
        Replicas table = details == null ? null : details.replicas();
        State state = details != null && details.state() != null
                ? details.state()
                : ofOldRecording(log, leads, table == null && !leader.isEmpty());
        return new GroupReport(
                state,
                leader.isEmpty() || state == State.LEADERLESS ? Uid.NOBODY : Uid.parseHex(leader),
                log.epoch(),
                log.commitIndex(),
                table);
    }

    private static State ofOldRecording(LogStatus log, boolean leads, boolean follows) {
        if (leads) {
            return State.SERVING;
        }
        return switch (log.role()) {
            case CANDIDATE -> State.CANDIDATE;
            case LEADER -> State.RECOVERING;
            default -> follows ? State.FOLLOWING : State.LEADERLESS;
        };
    }
}
