package org.gavel.protocol.monitor;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.monitor.NodeStatus.Details;
import org.gavel.protocol.monitor.NodeStatus.ElectionReport;
import org.gavel.protocol.monitor.NodeStatus.LogReport;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.Replicas;

/** Checks the parts of a report, because Gson leaves a missing field null. A whole part may be absent. */
final class ReportFields {
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{16}");

    private ReportFields() {}

    static boolean areValid(NodeStatus status) {
        return isId(status.uid())
                && Stream.of(status.inm(), status.successor(), status.predecessor())
                        .filter(Objects::nonNull)
                        .allMatch(ReportFields::isIdOrEmpty)
                && each(status.suspicions(), ReportFields::isId)
                && each(status.lastHeardMs(), heard -> isId(heard.uid()))
                && areValid(status.ringLog())
                && areValid(status.auction())
                && (status.details() == null || areValid(status.details()));
    }

    static boolean areValid(GroupReport report) {
        return report.state() != null
                && report.leader() != null
                && (report.replicas() == null || areValid(report.replicas()))
                && report.rows().allMatch(row -> row.owner() != null);
    }

    private static boolean areValid(Replicas.Owner owner) {
        try {
            return owner.name() != null && owner.address() != null && Address.parse(owner.address()) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean areValid(Details details) {
        return details.elections() != null
                && each(details.elections(), ReportFields::areValid)
                && areValid(details.ringLog())
                && areValid(details.auctionLog())
                && each(details.suspicionWhys(), doubt -> isId(doubt.uid()) && doubt.why() != null)
                && each(
                        details.otherAuctions(),
                        other -> areValid(other.auction())
                                && areValid(other.auctionLog())
                                && (other.election() == null || areValid(other.election())));
    }

    private static boolean areValid(LogStatus log) {
        return log == null
                || log.role() != null
                        && log.tail() != null
                        && each(log.tail(), entry -> true)
                        && (log.entries() == null
                                || log.entries().size() == log.tail().size())
                        && each(log.entries(), ReportFields::areValid)
                        && each(log.earlier(), line -> areValid(line.summary()));
    }

    static boolean areValid(LogPage page) {
        return page.lines() != null
                && each(page.lines(), line -> areValid(line.summary()) && each(line.changes(), change -> true));
    }

    private static boolean areValid(EntrySummary entry) {
        return entry != null && entry.kind() != null && (entry.node() == null || isId(entry.node()));
    }

    private static boolean areValid(LogReport log) {
        return log == null
                || isIdOrEmpty(log.leader())
                        && log.holders() != null
                        && each(log.holders(), holder -> isId(holder.uid()))
                        && (log.replicas() == null || areValid(log.replicas()))
                        && (log.deliveries() == null || areValid(log.deliveries()));
    }

    private static boolean areValid(DeliveryReport deliveries) {
        return deliveries.clients() != null
                && each(
                        deliveries.clients(),
                        client ->
                                Stream.of(client.uid(), client.bidder(), client.name(), client.part(), client.resent())
                                                .allMatch(Objects::nonNull)
                                        && each(client.resent(), index -> true));
    }

    private static boolean areValid(Replicas table) {
        return table.rows() != null
                && each(
                        table.rows(),
                        row -> isId(row.uid())
                                && row.logId() != null
                                && row.state() != null
                                && (row.owner() == null || areValid(row.owner())))
                && !table.voters().isEmpty()
                && each(table.voters(), voters -> each(voters, ReportFields::isId));
    }

    private static boolean areValid(ElectionReport election) {
        return election.state() != null
                && election.view() != null
                && Stream.of(election.best(), election.leader(), election.successor())
                        .allMatch(ReportFields::isIdOrEmpty);
    }

    private static <T> boolean each(List<T> orNull, Predicate<T> isValid) {
        return orNull == null || orNull.stream().allMatch(one -> one != null && isValid.test(one));
    }

    private static boolean isId(String text) {
        return text != null && ID.matcher(text).matches();
    }

    private static boolean isIdOrEmpty(String text) {
        return "".equals(text) || isId(text);
    }
}
