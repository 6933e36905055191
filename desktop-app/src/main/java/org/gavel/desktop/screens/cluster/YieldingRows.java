package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.faults.DeposedLeader;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;

/** Keeps a deposed leader's row for a moment after it has learnt the truth, with its superseded entries struck out. */
final class YieldingRows {
    static final long SHOWN_MS = 8_000;

    /** @param supersededFrom the first of its entries that is known to be superseded, as all later ones then are */
    private record Seen(VotesModel.Row row, long supersededFrom, long atMs) {}

    private final Map<Uid, Seen> seen = new LinkedHashMap<>();
    private String group = "";

    void clear() {
        seen.clear();
    }

    VotesModel addTo(VotesModel model, ClusterView view, String auctionId) {
        if (!auctionId.equals(group)) {
            group = auctionId;
            clear();
        }
        seen.values().removeIf(last -> view.nowMs() < last.atMs() || view.nowMs() - last.atMs() > SHOWN_MS);
        model.deposed().forEach(row -> remember(row, view));
        List<VotesModel.Row> rows = new ArrayList<>(model.deposed());
        seen.values().stream()
                .filter(last -> !model.deposed().contains(last.row())
                        && hasYielded(last.row().uid(), view))
                .map(YieldingRows::struckOut)
                .forEach(rows::add);
        return new VotesModel(model.count(), model.columns(), model.rows(), rows, model.others(), model.reason());
    }

    private void remember(VotesModel.Row row, ClusterView view) {
        long known = seen.containsKey(row.uid()) ? seen.get(row.uid()).supersededFrom() : Long.MAX_VALUE;
        long from = DeposedLeader.of(view.accounts().inFocus(group), view).stream()
                .filter(leader -> leader.node().uid().equals(row.uid()))
                .flatMap(leader -> leader.superseded().stream())
                .mapToLong(LogCell::index)
                .reduce(known, Math::min);
        seen.put(row.uid(), new Seen(row, from, view.nowMs()));
    }

    private boolean hasYielded(Uid uid, ClusterView view) {
        return view.node(uid)
                .filter(view::responds)
                .map(node -> group.isEmpty()
                        ? StatusReports.ofRing(node.status())
                        : StatusReports.ofAuction(node.statusIn(group)))
                .filter(report -> report.filter(GroupReport::leads).isEmpty())
                .isPresent();
    }

    private static VotesModel.Row struckOut(Seen last) {
        VotesModel.Row row = last.row();
        return new VotesModel.Row(
                row.uid(),
                row.name(),
                row.kind(),
                "Has given way",
                VoteCount.Tone.UNKNOWN.styleClass(),
                row.columns(),
                row.cells().stream()
                        .map(cell -> cell.look() == EntryCell.Look.STORED && cell.index() >= last.supersededFrom()
                                ? cell.superseded()
                                : cell)
                        .toList(),
                row.note());
    }
}
