package org.gavel.node.event;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.recovery.Difference;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.LeftoverFiles;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.MalformedException;

/**
 * Says what only this computer has: the bids, payments and other changes in the logs that it no longer uses, which the
 * event lacks.
 *
 * @param missing a sentence for each of them, apart from those that the user has dealt with
 * @param seen identifies the logs and the sentences, without naming a guest
 */
public record Comparison(List<String> missing, Set<String> seen) {
    public static final String NOTHING_MISSING =
            "Nothing is missing: the event has every change that this computer's old copy has.";

    public static final String HEADING =
            "Only this computer has the following. Guests may have been told that it counts, so enter again what still matters."
                    + " Skip what is marked as taken back, or has already been entered again:";

    static final String REPEATED = "The event has another entry just like it, so it may have been entered again.";

    public static final String UNKNOWN =
            "This computer will list any change that only its old copy has. That takes a moment, and the event must be running.";

    /** Returns true if this computer has an old copy, or unused logs that have not been compared yet. It may block. */
    public static boolean isDue(EventFolder folder) {
        try {
            return folder.hasOldCopies() || !dealtWith(folder).containsAll(setAsideNames(folder));
        } catch (IOException e) {
            return false; // The node reports a folder that cannot be read.
        }
    }

    /** Compares the logs with the event. The result is empty if the event is paused or does not answer. */
    public static Optional<Comparison> make(EventFolder folder, AmountNotation notation) throws InterruptedException {
        try (GavelClient client = EventClients.open(folder)) {
            if (!Waiting.on(client.status()).quorums().writable()) {
                return Optional.empty();
            }
            Set<String> seen = new TreeSet<>(setAsideNames(folder));
            Difference difference = new Difference(unusedLogs(folder), Waiting.on(client.eventSnapshot()));
            Map<String, String> sentences = describe(difference, Waiting.on(client.ledger()), notation);
            seen.addAll(sentences.keySet());
            sentences.keySet().removeAll(dismissedKeys(folder, difference));
            Comparison comparison = new Comparison(List.copyOf(sentences.values()), seen);
            if (sentences.isEmpty()) {
                comparison.dismiss(folder);
            }
            return Optional.of(comparison);
        } catch (ClientException e) {
            return Optional.empty();
        } catch (IOException | MalformedException e) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "This computer's old copy cannot be compared with the event (" + e.getMessage()
                            + "). Check the disk, and the bills.",
                    e);
        }
    }

    /** Returns the lines to show. */
    public List<String> lines() {
        return missing.isEmpty()
                ? List.of(NOTHING_MISSING)
                : Stream.concat(Stream.of(HEADING), missing.stream().map("• "::concat))
                        .toList();
    }

    /** Records that the user has dealt with all that is listed. */
    public void dismiss(EventFolder folder) {
        try {
            Set<String> all = new TreeSet<>(dealtWith(folder));
            if (all.addAll(seen)) {
                AtomicFile.write(folder.comparedFile(), String.join("\n", all) + "\n");
            }
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    /** Returns the keys of the sentences that the user has dealt with, in this release or an earlier one. */
    static Set<String> dismissedKeys(EventFolder folder, Difference difference) throws IOException {
        Set<String> keys = new HashSet<>(dealtWith(folder));
        List<Difference.Command> commands = difference.commands();
        for (Difference.Command command : commands) {
            if (EarlierBidKeys.texts(command, commands).map(Comparison::key).anyMatch(keys::contains)) {
                keys.add(key(command));
            }
        }
        return keys;
    }

    private static List<String> dealtWith(EventFolder folder) throws IOException {
        return Files.exists(folder.comparedFile())
                ? Files.readAllLines(folder.comparedFile(), StandardCharsets.ISO_8859_1)
                : List.of();
    }

    private static Path logs(EventFolder folder) {
        return folder.nodeData().resolve(NodeDataDirectory.LOGS);
    }

    /** The time tells a log from an earlier one of the same name. */
    private static List<String> setAsideNames(EventFolder folder) throws IOException {
        return Files.isDirectory(logs(folder))
                ? LeftoverFiles.setAside(logs(folder)).stream()
                        .filter(file -> FileStore.groupOf(file) != FileStore.FACTS)
                        .map(file -> file.getFileName() + " " + file.toFile().lastModified())
                        .toList()
                : List.of();
    }

    static List<Store.KeptLog> unusedLogs(EventFolder folder) throws IOException {
        if (!Files.isDirectory(logs(folder))) {
            return List.of();
        }
        List<Store.KeptLog> unused = new ArrayList<>(StoreContents.readSetAside(logs(folder)));
        if (folder.hasOldCopies()) {
            StoreContents last = StoreContents.read(logs(folder));
            last.groups()
                    .forEach(group -> unused.add(
                            new Store.KeptLog(group, last.store().recover(group).orElseThrow())));
        }
        return unused;
    }

    /** Returns the sentences by their keys. */
    static Map<String, String> describe(Difference difference, Ledger event, AmountNotation notation) {
        Map<String, String> sentences = new LinkedHashMap<>();
        difference
                .checkIns()
                .forEach(guest -> sentences.put(key(guest.toString()), PlainText.line(guest.label() + " checked in.")));
        difference
                .commands()
                .forEach(command ->
                        sentences.put(key(command), PlainText.line(MissingChanges.describe(command, notation))));
        difference.requests().forEach((id, request) -> MissingChanges.describe(request)
                .ifPresent(text -> sentences.put(key(id), PlainText.line(text))));
        Set<LedgerEntry> matched = new HashSet<>();
        Map<List<LedgerEntry>, Ledger> ledgers = new IdentityHashMap<>();
        for (Difference.Entry missing : difference.entries()) {
            Ledger ledger = ledgers.computeIfAbsent(
                    missing.ledger(), entries -> Ledger.of(event.sales(), entries, event.checkedIn()));
            LedgerEntry entry = missing.entry();
            String change = ledger.describeWithTitles(entry.change(), notation);
            boolean isRepeated = difference.laterEntries(missing).stream()
                    .filter(later ->
                            event.describeWithTitles(later.change(), notation).equals(change))
                    .anyMatch(matched::add);
            sentences.put(
                    key(entry.toString()),
                    PlainText.line("At the checkout: " + change + "." + (isRepeated ? " " + REPEATED : "")));
        }
        difference
                .otherHolders()
                .forEach(other -> sentences.put(key(other.toString()), PlainText.line(MissingChanges.describe(other))));
        return sentences;
    }

    private static String key(Difference.Command command) {
        return key(command.auctionId() + command.line());
    }

    private static String key(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
