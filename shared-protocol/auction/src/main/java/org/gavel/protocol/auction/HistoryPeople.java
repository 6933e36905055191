package org.gavel.protocol.auction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.codec.Varints;
import org.gavel.protocol.identity.Uid;

/**
 * Numbers the people of a history, so that each name is stored once. A bidder's name changes in all its lines together,
 * but an author has a number for each name under which they gave a command.
 */
public final class HistoryPeople {

    private final List<Person> people = new ArrayList<>();
    private final Map<Uid, Integer> numbers = new HashMap<>();
    private final List<Person> authors = new ArrayList<>();
    private final Map<Person, Integer> authorNumbers = new HashMap<>();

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

    int numberOfAuthor(Person author) {
        return authorNumbers.computeIfAbsent(author, added -> {
            authors.add(added);
            return authors.size() - 1;
        });
    }

    Person author(long number) {
        return authors.get((int) number);
    }

    /** Replaces the names of all bidders and authors, who keep their numbers. */
    public void renameAll(Function<Person, String> name) {
        UnaryOperator<Person> renamed = person -> new Person(person.id(), name.apply(person), person.paddle());
        people.replaceAll(renamed);
        authors.replaceAll(renamed);
        indexAuthors();
    }

    private void indexAuthors() {
        authorNumbers.clear();
        for (int number = 0; number < authors.size(); number++) {
            authorNumbers.putIfAbsent(authors.get(number), number);
        }
    }

    public int size() {
        return people.size() + authors.size();
    }

    /** Takes a bidder's present name and paddle. Returns true if some line had others. */
    public boolean update(Person person) {
        Integer number = numbers.get(person.id());
        return number != null && !people.set(number, person).equals(person);
    }

    public void write(Varints out) {
        for (List<Person> list : List.of(people, authors)) {
            out.put(list.size());
            list.forEach(
                    person -> out.put(person.id().value()).put(person.name()).put(person.paddle()));
        }
    }

    public static HistoryPeople read(Varints.Reader in) {
        HistoryPeople read = new HistoryPeople();
        Supplier<Person> person = () -> new Person(new Uid(in.number()), in.text(), (int) in.number());
        in.list(person).forEach(read::numberOf);
        read.authors.addAll(in.list(person));
        read.indexAuthors();
        return read;
    }
}
