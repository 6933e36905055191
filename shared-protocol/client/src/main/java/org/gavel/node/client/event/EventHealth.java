package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebDirectory;

/** How an event's computers are doing, as one of them sees it. */
public record EventHealth(Protection protection, List<Row> computers, List<EventProblem> problems, NextStep nextStep) {
    /**
     * One computer.
     *
     * @param own whether it is this computer
     */
    public record Row(Computer computer, boolean own, ComputerState state) {
        public boolean connected() {
            return state == ComputerState.CONNECTED;
        }
    }

    /**
     * Describes an event that does not answer.
     *
     * @param lastKnown the profile as it was last read
     */
    public static EventHealth unreachable(EventProfile lastKnown, Uid own) {
        List<Row> rows = lastKnown.computers().stream()
                .map(one -> new Row(one, one.id().equals(own), ComputerState.OFF))
                .toList();
        List<Computer> others =
                rows.stream().filter(row -> !row.own()).map(Row::computer).toList();
        Protection.Kind kind = others.isEmpty() ? Protection.Kind.SILENT : Protection.Kind.CUT_OFF;
        return new EventHealth(Protection.of(kind, others), rows, List.of(), NextStep.NONE);
    }

    /** Asks the event and its page servers. It fails if no node of the event answers. */
    public static CompletableFuture<EventHealth> read(AuctionHouse house, Uid own, PageServers pages) {
        return house.census()
                .thenCompose(census -> census.status().isEmpty()
                        ? completedFuture(of(census, WebDirectory.EMPTY, Map.of(), own))
                        : house.webDirectory().thenCompose(directory -> pages.storedPictures(directory)
                                .thenApply(answers -> of(census, directory, answers, own))));
    }

    /**
     * Judges an event.
     *
     * @param answers the picture IDs at each web address that has just answered this computer
     * @param own this computer's ID
     */
    public static EventHealth of(Census census, WebDirectory directory, Map<String, Set<String>> answers, Uid own) {
        Presence presence = Presence.of(census);
        List<Computer> computers =
                presence.computers(census.status().isPresent() ? directory.event() : presence.lastProfile());
        List<Row> rows = computers.stream()
                .map(one -> new Row(one, one.id().equals(own), presence.state(one)))
                .toList();
        List<EventProblem> problems = new ArrayList<>();
        if (presence.status().quorums().split()) {
            problems.add(new EventProblem.Split());
        }
        for (Row row : rows) {
            boolean isBlocked = directory.addresses().stream()
                    .anyMatch(address -> row.computer().nodes().contains(address.node())
                            && presence.isUp(address.node())
                            && !answers.containsKey(address.url()));
            if (isBlocked && !row.own()) {
                problems.add(new EventProblem.PageBlocked(row.computer()));
            }
        }
        String printed = directory.event().get(EventField.PRINTED_URL);
        if (!printed.isEmpty()
                && !directory.urls().isEmpty()
                && !directory.urls().contains(printed)) {
            problems.add(new EventProblem.PrintedAddressGone(printed));
        }
        List<Computer> withoutPage = computers.stream()
                .filter(one -> !directory.addresses().isEmpty()
                        && PhotoCopies.answeringUrl(directory, one, answers).isEmpty())
                .toList();
        PhotoCopies photos = PhotoCopies.count(
                directory,
                rows.stream().filter(Row::connected).map(Row::computer).toList(),
                answers);
        Protection protection = Protection.judge(presence, computers, withoutPage, photos, own);
        return new EventHealth(protection, rows, List.copyOf(problems), nextStep(protection, census, rows, own));
    }

    private static NextStep nextStep(Protection protection, Census census, List<Row> rows, Uid own) {
        boolean isNewcomer = rows.stream().noneMatch(Row::own)
                && census.copies().stream().anyMatch(copy -> copy.computer().equals(own.toString()));
        return switch (protection.kind()) {
            case STRANDED, NO_COPY -> NextStep.CONTINUE;
            case BIDDING_PAUSED, CUT_OFF ->
                rows.stream()
                                .filter(row -> protection.computers().contains(row.computer()))
                                .allMatch(row -> row.state() == ComputerState.NOT_STORING)
                        ? NextStep.CONTINUE
                        : isNewcomer && protection.computers().size() == 1 ? NextStep.REPLACE : NextStep.GIVE_UP;
            default -> NextStep.NONE;
        };
    }
}
