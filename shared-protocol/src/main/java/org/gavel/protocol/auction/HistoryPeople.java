package org.gavel.protocol.auction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.identity.Uid;

/** Numbers the people of a history, so that each name is stored once, and changes in all its lines together. */
final class HistoryPeople {

    private final List<Person> people = new ArrayList<>();
    private final Map<Uid, Integer> numbers = new HashMap<>();

    int numberOf(Person person) {
        Integer known = numbers.get(person.id());
        if (known != null) {
            return known;
        }
        numbers.put(person.id(), people.size());
        people.add(person);
        return people.size() - 1;
    }

    Person get(long number) {
        return people.get((int) number);
    }

    List<Person> all() {
        return List.copyOf(people);
    }

    int size() {
        return people.size();
    }

    /** Takes the person's present name and paddle. Returns true if some line had others. */
    boolean update(Person person) {
        Integer number = numbers.get(person.id());
        return number != null && !people.set(number, person).equals(person);
    }

    void write(Varints out) {
        out.put(people.size());
        people.forEach(person -> out.put(person.id().value()).put(person.name()).put(person.paddle()));
    }

    static HistoryPeople read(Varints.Reader in) {
        HistoryPeople read = new HistoryPeople();
        in.list(() -> read.numberOf(new Person(new Uid(in.number()), in.text(), (int) in.number())));
        return read;
    }
}
