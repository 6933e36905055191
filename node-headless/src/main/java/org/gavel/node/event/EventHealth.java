package org.gavel.node.event;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebDirectory;

/**
 * How an event's computers are doing, as one of them sees it.
 *
 * @param problems a message with its remedy for each problem that the protection does not describe
 */
public record EventHealth(Protection protection, List<Row> computers, List<String> problems) {
    /**
     * One computer.
     *
     * @param own whether it is this computer
     */
    public record Row(Computer computer, boolean own, boolean connected) {}

    /**
     * Describes an event that does not answer.
     *
     * @param lastKnown the profile as it was last read
     */
    public static EventHealth unreachable(EventProfile lastKnown, Uid own) {
        List<Row> rows = lastKnown.computers().stream()
                .map(one -> new Row(one, one.id().equals(own), false))
                .toList();
        return new EventHealth(
                rows.stream().allMatch(Row::own) ? Protection.SILENT : Protection.CUT_OFF, rows, List.of());
    }

    /** Asks the event, and tries the page for phones on each computer. It fails if the event does not answer. */
    public static CompletableFuture<EventHealth> read(AuctionHouse house, Uid own) {
        return house.webDirectory().thenCompose(directory -> WebAddresses.living(directory)
                .thenCompose(living -> house.status().thenApply(status -> of(status, directory, living, own))));
    }

    /**
     * Judges an event.
     *
     * @param livingUrls the web addresses that have just answered this computer
     * @param own this computer's ID
     */
    public static EventHealth of(ClusterStatus status, WebDirectory directory, List<String> livingUrls, Uid own) {
        List<Computer> computers = directory.event().computers();
        List<Row> rows = computers.stream()
                .map(one -> new Row(one, one.id().equals(own), Presence.isUp(status, one)))
                .toList();
        List<String> problems = new ArrayList<>();
        // With a quorum, the only notice is that of a second ring.
        if (Presence.hasQuorum(status)
                && status.notice() != null
                && !status.notice().startsWith("read-only")) {
            problems.add(
                    "Another computer runs this event separately, because one of them was removed while it was in use. Save the results on both, and stop the event on one.");
        }
        for (Row row : rows) {
            boolean isBlocked = directory.addresses().stream()
                    .anyMatch(address -> row.computer().nodes().contains(address.node())
                            && Presence.isUp(status, address.node())
                            && !livingUrls.contains(address.url()));
            if (isBlocked && !row.own()) {
                String name = row.computer().name();
                problems.add("Phones cannot reach " + name + ". To let them through, "
                        + Firewalls.advice(row.computer().platform(), name) + ".");
            }
        }
        String printed = directory.event().get(EventField.PRINTED_URL);
        if (!printed.isEmpty()
                && !directory.urls().isEmpty()
                && !directory.urls().contains(printed)) {
            problems.add("The printed cards and posters lead to " + printed.replaceFirst("^http://", "")
                    + ", which no computer has now. Switch that computer on, or print them again on this network.");
        }
        return new EventHealth(Protection.of(status, computers, own), rows, List.copyOf(problems));
    }
}
