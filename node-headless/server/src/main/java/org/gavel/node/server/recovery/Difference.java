package org.gavel.node.server.recovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.RingCommands;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.KeptPaddles;
import org.gavel.node.server.state.event.WebChange;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplayedLog;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * The changes that some logs have, and that the event lacks (protocol.md section 8). A log may end with some that were
 * never confirmed, and those are listed too.
 */
public final class Difference {

    /**
     * A bid or a clerk's command.
     *
     * @param lots the lots that it concerns, of which the line names the first
     */
    public record Command(String auctionId, Item item, HistoryLine line, Set<String> lots) {}

    /**
     * An entry of the ledger.
     *
     * @param ledger the ledger that it comes from, whose earlier entries name its guests
     */
    public record Entry(LedgerEntry entry, List<LedgerEntry> ledger) {}

    /** A paddle of a missing change, which the event has given to somebody else. */
    public record OtherHolder(int paddle, String formerName, String presentName) {}

    private final RestorableEvent event;
    private final Map<List<Object>, Command> commands = new LinkedHashMap<>();
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, RingCommand> requests = new LinkedHashMap<>();
    private final Map<String, RingCommand> inferred = new LinkedHashMap<>();
    private final Map<Integer, Person> formerHolders = new HashMap<>();
    private final Map<Integer, Person> presentHolders;
    private final Map<Uid, Person> checkIns = new LinkedHashMap<>();

    /** Compares each log by itself, because two logs of one group may belong to different histories. */
    public Difference(List<Store.KeptLog> logs, EventSnapshot snapshot) throws MalformedException {
        event = new RestorableEvent(snapshot);
        presentHolders = holders(event.ring());
        for (Store.KeptLog kept : logs) {
            try {
                if (kept.group() == Links.RING_GROUP) {
                    compareRing(kept.log());
                } else {
                    compareAuction(kept.log());
                }
            } catch (MalformedException e) {
                continue; // Not even the beginning of this log is readable.
            }
        }
        inferred.forEach((id, request) -> {
            if (requests.values().stream().noneMatch(known -> hasSameEffect(known, request))) {
                requests.put(id, request);
            }
        });
    }

    private static boolean hasSameEffect(RingCommand one, RingCommand other) {
        return one instanceof EventStateCommand.Web first && other instanceof EventStateCommand.Web second
                ? first.change().equals(second.change())
                : one instanceof ClusterCommand.Erase && other instanceof ClusterCommand.Erase;
    }

    /** Returns the missing bids and clerks' commands, under the names that the copy's guest list has. */
    public List<Command> commands() {
        return commands.values().stream()
                .map(one -> new Command(one.auctionId, one.item, one.line.withPeople(this::named), one.lots))
                .toList();
    }

    private Person named(Person person) {
        return person.name().isEmpty()
                ? new Person(
                        person.id(),
                        formerHolders.getOrDefault(person.paddle(), person).name(),
                        person.paddle())
                : person;
    }

    public List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    public List<Person> checkIns() {
        return List.copyOf(checkIns.values());
    }

    /** Returns the other missing requests to the ring, by their IDs. The computers make some of them by themselves. */
    public Map<String, RingCommand> requests() {
        return Collections.unmodifiableMap(requests);
    }

    public List<OtherHolder> otherHolders() {
        Stream<Person> ofEntries = entries.values().stream()
                .flatMap(one -> one.entry.change().bidders().stream())
                .map(guest -> formerHolders.getOrDefault(guest.paddle(), Person.NOBODY));
        return Stream.of(commands().stream().map(one -> one.line.bidder()), checkIns.values().stream(), ofEntries)
                .flatMap(people -> people)
                .filter(former ->
                        former.paddle() != 0 && isAnother(former, presentHolders.getOrDefault(former.paddle(), former)))
                .map(former -> new OtherHolder(
                        former.paddle(),
                        former.name(),
                        presentHolders.get(former.paddle()).name()))
                .distinct()
                .toList();
    }

    /** A paddle in the room has no ID of its own, so only its name tells. */
    private static boolean isAnother(Person former, Person present) {
        boolean haveIds =
                Stream.of(former.id(), present.id()).noneMatch(id -> id.isNobody() || Participant.isInTheRoom(id));
        return haveIds
                ? !former.id().equals(present.id())
                : !former.name().isEmpty()
                        && !Names.isSame(Participant.shortened(former.name()), Participant.shortened(present.name()));
    }

    private static Map<Integer, Person> holders(RingState ring) {
        Map<Integer, Person> holders = new HashMap<>();
        for (LedgerEntry entry : ring.event().ledger().all()) {
            if (entry.change() instanceof Change.Naming naming) {
                naming.names().stream()
                        .filter(one -> one.bidder().paddle() != 0)
                        .forEach(one -> holders.put(
                                one.bidder().paddle(),
                                new Person(Uid.NOBODY, one.name(), one.bidder().paddle())));
            }
        }
        checkedIn(ring).forEach(guest -> holders.put(guest.paddle(), guest));
        return holders;
    }

    private static Stream<Person> checkedIn(RingState ring) {
        return IntStream.rangeClosed(1, SaleWord.PADDLE_MAX)
                .mapToObj(ring.event()::webGuest)
                .flatMap(Optional::stream)
                .map(guest -> new Person(guest.uid(), guest.name(), guest.paddle()));
    }

    /** Returns the event's entries that the ledger of a missing entry does not have. One of them may repeat it. */
    public List<LedgerEntry> laterEntries(Entry missing) {
        List<LedgerEntry> all = event.ring().event().ledger().all();
        int shared = 0;
        while (shared < Math.min(all.size(), missing.ledger().size())
                && all.get(shared).equals(missing.ledger().get(shared))) {
            shared++;
        }
        return all.subList(shared, all.size());
    }

    /** Returns true if no bid, clerk's command, check-in or entry of the ledger is missing. */
    public boolean isEmpty() {
        return commands.isEmpty() && entries.isEmpty() && checkIns.isEmpty();
    }

    private void compareRing(Store.Recovered log) throws MalformedException {
        RingState ring = new RingState();
        List<LogEntry> applied = new ArrayList<>();
        ReplayedLog.replay(log, ring, (entry, outcome) -> applied.add(entry));
        formerHolders.putAll(holders(ring));
        checkedIn(ring)
                .filter(guest -> event.ring().event().web().guest(guest.id()).isEmpty())
                .forEach(guest -> checkIns.put(guest.id(), guest));
        List<LedgerEntry> ledger = ring.event().ledger().all();
        for (LedgerEntry entry : ledger) {
            String request = ring.event().ledger().requestOf(entry.number());
            if (event.ring().event().ledger().numberOf(request) == 0) {
                entries.putIfAbsent(request, new Entry(entry, ledger));
            }
        }
        for (DirectoryEntry auction : ring.directory().auctions()) {
            compare(
                    auction.auctionId(),
                    auction.assignment().item(),
                    ring.directory().histories().of(auction));
        }
        Set<String> missing = ring.requestsMissingIn(event.ring());
        compareRequests(applied, missing);
        missing.stream()
                .filter(id -> !requests.containsKey(id))
                .min(Comparator.naturalOrder())
                .ifPresent(id -> inferRequests(ring, id));
    }

    /**
     * A snapshot has only the IDs of missing requests, so blocks and erasures are recognised by their effects.
     *
     * @param missingId one of those IDs, which tells this loss from a later one
     */
    private void inferRequests(RingState copy, String missingId) {
        if (!copy.erasure().isEmpty() && !copy.erasure().equals(event.ring().erasure())) {
            inferred.put(copy.erasure(), new ClusterCommand.Erase(copy.erasure(), copy.erasure(), false));
        }
        checkedIn(copy)
                .filter(guest -> isBlocked(copy, guest) && !isBlocked(event.ring(), guest))
                .forEach(guest -> {
                    String id = missingId + "/" + guest.paddle();
                    inferred.put(
                            id,
                            new EventStateCommand.Web(id, new WebChange.Block(guest.paddle(), true), KeptPaddles.NONE));
                });
    }

    private static boolean isBlocked(RingState ring, Person guest) {
        return ring.event().web().guest(guest.id()).filter(WebGuest::blocked).isPresent();
    }

    private void compareRequests(List<LogEntry> applied, Set<String> missing) throws MalformedException {
        for (LogEntry entry : applied) {
            String id = entry.kind() == LogEntry.Kind.COMMAND && !missing.isEmpty()
                    ? JsonFields.parse(entry.body(), "the command").textOr("requestId", Integer.MAX_VALUE, "")
                    : "";
            if (missing.contains(id)) {
                requests.put(id, RingCommands.parse(entry.body()));
            }
        }
    }

    private void compareAuction(Store.Recovered log) throws MalformedException {
        AuctionMachine machine = new AuctionMachine();
        ReplayedLog.replay(log, machine, (entry, outcome) -> {});
        AuctionTerms terms = machine.state().terms();
        if (terms != null) {
            compare(terms.auctionId(), terms.item(), machine.state().history());
        }
    }

    private void compare(String auctionId, Item item, BidHistory copy) throws MalformedException {
        if (copy.size() == 0) {
            return;
        }
        event.stateOf(auctionId).stream()
                .flatMap(state -> state.participants().stream())
                .filter(one -> !one.name().isEmpty())
                .forEach(one ->
                        presentHolders.putIfAbsent(one.paddle(), new Person(one.uid(), one.name(), one.paddle())));
        for (HistoryLine line : new MissingLines(event.historyOf(auctionId)).of(copy)) {
            // One command may have a line for each of many lots, and several logs may have it.
            List<Object> key = line.atMs().isPresent()
                    ? List.of(auctionId, line.seq(), line.atMs(), line.kind())
                    : List.of(
                            auctionId,
                            line.lot(),
                            line.kind(),
                            line.bidder().id(),
                            line.amountCents(),
                            line.kind() == HistoryLine.Kind.PURCHASE ? line.seq() : 0);
            Command listed = commands.merge(
                    key,
                    new Command(auctionId, item, line, new LinkedHashSet<>()),
                    (known, again) -> again.line.amountCents() > known.line.amountCents() ? again : known);
            if (!line.lot().isEmpty()) {
                listed.lots.add(line.lot());
            }
        }
    }
}
