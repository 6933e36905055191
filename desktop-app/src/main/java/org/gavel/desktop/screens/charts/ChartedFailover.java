package org.gavel.desktop.screens.charts;

import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.text.PlainText;

/**
 * An election as the Charts screen describes it.
 *
 * @param change who replaced whom
 * @param role what the winner became
 * @param marker its mark on the charts
 */
record ChartedFailover(Election election, String change, String role, Marker marker) {
    static ChartedFailover of(Election election, ClusterView view) {
        ElectionAccount account = election.account();
        String leader = view.nameOf(account.leader());
        boolean replaced = !account.former().isNobody() && !account.former().equals(account.leader());
        String change = replaced ? view.nameOf(account.former()) + " → " + leader : leader;
        String office = account.isOfRing() ? "Manager" : "Auctioneer" + auction(account.group(), view);
        String role = account.cause() == Cause.YIELDED ? office + " · handover, no failure" : office;
        String name = leader + (replaced ? " took over" : " elected");
        long fromMs = isTimed(account) ? account.atMs() - account.time().totalMs() : account.atMs();
        return new ChartedFailover(election, change, role, new Marker(fromMs, account.atMs(), name, election));
    }

    private static String auction(long group, ClusterView view) {
        return view.market().status() == null
                ? ""
                : view.market().status().auctions().stream()
                        .filter(info -> info.group() == group)
                        .map(info -> " of " + PlainText.line(info.title()))
                        .findFirst()
                        .orElse("");
    }

    /** Returns whether it is known how long the group was without a leader. */
    private static boolean isTimed(ElectionAccount account) {
        return account.cause() != Cause.FIRST && account.cause() != Cause.UNKNOWN;
    }

    /** Returns false for a group's first election, which replaces nobody. */
    boolean hadLeader() {
        return election.account().cause() != Cause.FIRST;
    }

    /** Returns the time that the new leader has recorded; 0 if it is unknown. */
    long durationMs() {
        return Math.max(0, marker.toMs() - marker.fromMs());
    }

    String duration() {
        return isTimed(election.account()) ? election.account().time().total() : "not timed";
    }
}
