package org.gavel.protocol.monitor;

import com.google.gson.reflect.TypeToken;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.MalformedException;

/** Reads and checks the statuses, group reports and log pages that {@link TraceJson} has written. */
public final class MonitorJson {
    private MonitorJson() {}

    /** Reads a status, which must have the fields that every version writes. */
    public static NodeStatus readStatus(String json) throws MalformedException {
        NodeStatus status = TraceJson.read(json, TypeToken.get(NodeStatus.class));
        if (status.uid() == null
                || status.name() == null
                || status.role() == null
                || status.phase() == null
                || status.view() == null
                || status.inm() == null
                || status.auctionId() == null) {
            throw new MalformedException("a status without node ID, name, role, phase, view, manager or auction");
        }
        if (!ReportFields.areValid(status)) {
            throw new MalformedException("a status with an incomplete part or an invalid node ID");
        }
        return status;
    }

    public static GroupReport readReport(String json) throws MalformedException {
        GroupReport report = TraceJson.read(json, TypeToken.get(GroupReport.class));
        if (!ReportFields.areValid(report)) {
            throw new MalformedException("an incomplete report of a group");
        }
        return report;
    }

    public static LogPage readPage(String json) throws MalformedException {
        LogPage page = TraceJson.read(json, TypeToken.get(LogPage.class));
        if (!ReportFields.areValid(page)) {
            throw new MalformedException("an incomplete page of a log");
        }
        return page;
    }
}
