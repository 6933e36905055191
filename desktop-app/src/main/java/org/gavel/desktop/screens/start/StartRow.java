package org.gavel.desktop.screens.start;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.protocol.text.PlainText;

/** A row of the start screen. */
sealed interface StartRow {
    String title();

    String description();

    /** Returns the text of its button. */
    String verb();

    boolean isEvent();

    boolean isOnThisComputer();

    /**
     * Lists the remembered events, whatever else has answered, and the copies of other computers that do not answer.
     */
    static List<StartRow> of(
            List<KnownEvent> known, List<FoundCluster> found, List<EventAccess.Elsewhere> elsewhere, LocalDate today) {
        List<StartRow> rows = new ArrayList<>();
        known.forEach(event -> rows.add(new Remembered(event, today)));
        found.stream()
                .filter(cluster -> known.stream().noneMatch(event -> event.name()
                        .equals(cluster.listing().name())))
                .forEach(cluster -> rows.add(new Found(cluster)));
        elsewhere.stream()
                .filter(copy -> found.stream()
                        .noneMatch(cluster ->
                                cluster.listing().name().equals(copy.event().name())))
                .forEach(copy -> rows.add(new OfAnotherComputer(copy)));
        return rows;
    }

    /** An event in the home folder that belongs to another computer. The folder is shared, or was moved here. */
    record OfAnotherComputer(EventAccess.Elsewhere copy) implements StartRow {
        @Override
        public String title() {
            return PlainText.line(copy.event().saved().title());
        }

        @Override
        public String description() {
            return "This copy belongs to " + copy.computer() + ". Resume the event there, and then join it here.";
        }

        @Override
        public String verb() {
            return "Moved here?";
        }

        @Override
        public boolean isEvent() {
            return true;
        }

        @Override
        public boolean isOnThisComputer() {
            return true;
        }
    }

    /** An event that this computer has hosted or joined. */
    record Remembered(KnownEvent event, LocalDate today) implements StartRow {
        @Override
        public String title() {
            return PlainText.line(event.saved().title());
        }

        @Override
        public String description() {
            String state = event.running() ? "Running" : event.isStopped() ? "Stopped" : "Desk or projector";
            LocalDate used =
                    LocalDate.ofInstant(Instant.ofEpochMilli(event.saved().lastUsedMs()), ZoneId.systemDefault());
            String pattern = used.getYear() == today.getYear() ? "d MMMM" : "d MMMM yyyy";
            return FoundClusters.eventKind(event.name()) + " · " + state + " · Last used "
                    + (used.equals(today)
                            ? "today"
                            : "on "
                                    + DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                                            .format(used));
        }

        @Override
        public String verb() {
            return event.isStopped() ? "Resume" : "Open";
        }

        @Override
        public boolean isEvent() {
            return true;
        }

        @Override
        public boolean isOnThisComputer() {
            return true;
        }
    }

    /** An event or a cluster that has answered a search. */
    record Found(FoundCluster cluster) implements StartRow {
        @Override
        public String title() {
            return isEvent()
                    ? PlainText.line(cluster.listing().title())
                    : cluster.listing().name();
        }

        @Override
        public String description() {
            return FoundClusters.describe(cluster.listing());
        }

        @Override
        public String verb() {
            return cluster.listing().secured() ? "Join" : "Open";
        }

        @Override
        public boolean isEvent() {
            return cluster.listing().isEvent();
        }

        @Override
        public boolean isOnThisComputer() {
            return cluster.isOnThisComputer();
        }
    }
}
