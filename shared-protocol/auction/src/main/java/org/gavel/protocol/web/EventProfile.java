package org.gavel.protocol.web;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * What the ring knows about a hosted event besides its sales and its ledger, which has the title. It is immutable.
 *
 * @param fields the fields that are not empty
 * @param computers the computers that run nodes, in the order in which they joined
 */
public record EventProfile(Map<EventField, String> fields, List<Computer> computers) {
    /** The profile of a cluster that is not a hosted event. */
    public static final EventProfile NONE = new EventProfile(Map.of(), List.of());

    /** Every computer stores every bid, so more would only slow the event down. */
    public static final int COMPUTERS_MAX = 12;

    public EventProfile {
        fields = Map.copyOf(fields);
        computers = List.copyOf(computers);
    }

    /** Returns true if the cluster is a hosted event. Such a cluster always keeps at least one computer. */
    public boolean isEvent() {
        return !computers.isEmpty();
    }

    public String get(EventField field) {
        return fields.getOrDefault(field, "");
    }

    /** Returns the amount that the event hopes to raise, or 0 if it has no goal. */
    public long goalCents() {
        return get(EventField.GOAL).isEmpty() ? 0 : Long.parseLong(get(EventField.GOAL));
    }

    public ContactRequest contactRequest() {
        return Worded.findOr(ContactRequest.class, get(EventField.CONTACT), ContactRequest.NONE);
    }

    /** Returns the language and region of print, of the projector and of the organiser's amounts. */
    public Locale locale() {
        return get(EventField.LANGUAGE).isEmpty() ? Locale.ENGLISH : Locale.forLanguageTag(get(EventField.LANGUAGE));
    }

    /** Returns true if the projector shows no names, and lists the winners without prices. */
    public boolean showsPaddlesOnly() {
        return !get(EventField.PADDLES_ONLY).isEmpty();
    }

    public boolean isCheckInClosed() {
        return !get(EventField.CHECK_IN_CLOSED).isEmpty();
    }

    /** Returns the payment note for the holder of a paddle, if the organiser has written one. */
    public Optional<PaymentNote> paymentNote(int paddle) {
        return Optional.of(get(EventField.PAYMENT_NOTE))
                .filter(note -> !note.isEmpty())
                .map(note -> PaymentNote.of(note, paddle));
    }

    public Optional<Computer> computer(Uid id) {
        return computers.stream().filter(one -> one.id().equals(id)).findFirst();
    }

    /** Returns true if the node is meant to vote. Until the first computer is listed, every node is. */
    public boolean isVoter(Uid node) {
        return !isEvent() || computers.stream().anyMatch(one -> one.votesWith(node));
    }

    /** Returns the nodes that are listed, but are not meant to vote. */
    public List<Uid> retiringNodes() {
        return computers.stream()
                .flatMap(one -> one.nodes().stream())
                .filter(node -> !isVoter(node))
                .toList();
    }

    /** Returns the profile without those of the nodes that are still retiring. */
    public EventProfile withRetired(List<Uid> nodes) {
        List<Uid> retired = retiringNodes().stream().filter(nodes::contains).toList();
        return new EventProfile(
                fields, computers.stream().map(one -> one.withoutNodes(retired)).toList());
    }

    /**
     * Returns the change that records computers as removed while off. The earliest give way if the names do not fit.
     */
    public EventChange notingRemovedWhileOff(List<Computer> removed) {
        List<String> names = new ArrayList<>(Stream.concat(
                        get(EventField.REMOVED_WHILE_OFF).lines(),
                        removed.stream().map(Computer::name))
                .distinct()
                .toList());
        while (String.join("\n", names).length() > EventField.REMOVED_WHILE_OFF.charsMax()) {
            names.remove(0);
        }
        return new EventChange.SetField(EventField.REMOVED_WHILE_OFF, String.join("\n", names));
    }

    /**
     * Returns the changed profile.
     *
     * @throws IllegalArgumentException with a message for the user if the change is not allowed
     */
    public EventProfile with(EventChange change) {
        if (change instanceof EventChange.SetField set) {
            set.field().complaint(set.value()).ifPresent(complaint -> {
                throw new IllegalArgumentException(complaint);
            });
            Map<EventField, String> changed = new HashMap<>(fields);
            changed.compute(set.field(), (field, old) -> set.value().isEmpty() ? null : set.value());
            return new EventProfile(changed, computers);
        } else if (change instanceof EventChange.PutComputer put) {
            return withPut(put);
        } else if (change instanceof EventChange.RenameComputer rename) {
            return withName(rename.id(), Names.parse(rename.name()));
        }
        return without(((EventChange.RemoveComputer) change).id());
    }

    /** Only one computer leaves at a time, because two could stop a majority of one group together. */
    private EventProfile withPut(EventChange.PutComputer put) {
        Optional<Computer> known = computers.stream()
                .filter(one -> one.id().equals(put.id()) || !Collections.disjoint(one.nodes(), put.nodes()))
                .findFirst();
        for (Computer other : computers) {
            if (put.leaving() && other.leaving() && !known.equals(Optional.of(other))) {
                throw new IllegalArgumentException(other.name() + " is still handing over; wait until it has left");
            }
        }
        String name = known.map(Computer::name)
                .orElseGet(() -> put.leaving() ? nameForReturningComputer() : nameForNewComputer());
        return replacing(known, new Computer(put.id(), name, put.platform(), put.nodes(), put.departure()));
    }

    /** In logs before format 14, a computer that was removed while it was off lists itself as leaving. */
    private String nameForReturningComputer() {
        String fresh = nameForNewComputer();
        List<String> removed = get(EventField.REMOVED_WHILE_OFF).lines().toList();
        String name = removed.isEmpty() ? fresh : removed.size() == 1 ? removed.get(0) : "A removed computer";
        return named(name).isEmpty() ? name : fresh;
    }

    private String nameForNewComputer() {
        if (computers.size() >= COMPUTERS_MAX) {
            throw new IllegalArgumentException("an event can have " + COMPUTERS_MAX
                    + " computers that store it; remove one, or join only as a desk or projector");
        }
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> "Desk " + number)
                .filter(name -> named(name).isEmpty())
                .filter(name -> get(EventField.REMOVED_WHILE_OFF).lines().noneMatch(name::equals))
                .findFirst()
                .orElseThrow();
    }

    /** Finds a computer by its name, whatever the letter case. */
    public Optional<Computer> named(String name) {
        return computers.stream()
                .filter(one -> Names.isStoredAlike(one.name(), name))
                .findFirst();
    }

    private EventProfile withName(Uid id, String name) {
        if (named(name).filter(other -> !other.id().equals(id)).isPresent()) {
            throw new IllegalArgumentException("another computer is called " + name + "; choose another name");
        }
        return replacing(
                computer(id),
                computer(id)
                        .orElseThrow(
                                () -> new IllegalArgumentException("this computer has been removed from the event"))
                        .withName(name));
    }

    private EventProfile replacing(Optional<Computer> known, Computer computer) {
        List<Computer> changed = new ArrayList<>(computers);
        known.ifPresentOrElse(old -> changed.set(changed.indexOf(old), computer), () -> changed.add(computer));
        return new EventProfile(fields, changed);
    }

    private EventProfile without(Uid id) {
        List<Computer> others =
                computers.stream().filter(one -> !one.id().equals(id)).toList();
        if (others.isEmpty() && isEvent()) {
            throw new IllegalArgumentException("this is the event's only computer; add another one first");
        }
        return new EventProfile(fields, others);
    }

    /** Returns the profile's JSON, or null for {@link #NONE}. */
    public JsonObject toJson() {
        if (equals(NONE)) {
            return null;
        }
        JsonObject json = Json.object("computers", Json.array(computers, Computer::toJson));
        new TreeMap<>(fields).forEach((field, value) -> json.addProperty(field.word(), value));
        return json;
    }

    /** Reads the field {@code event} of an object, which may be absent. */
    public static EventProfile within(JsonFields outer) throws MalformedException {
        JsonFields in = outer.object("event", "the event");
        Map<EventField, String> fields = new HashMap<>();
        for (EventField field : EventField.values()) {
            if (in.has(field.word())) {
                fields.put(field, in.text(field.word(), field.charsMax()));
            }
        }
        return new EventProfile(fields, in.list("computers", COMPUTERS_MAX, Computer::fromJson));
    }
}
