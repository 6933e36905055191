package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The places in which bidders appear, from which {@link Grouping} finds the guests. Entries may mention bidders whom a
 * sale has forgotten.
 *
 * @param present the bidders of the sales that are billed, and the guests who checked in
 * @param posted the bidders that charges and payments mention
 * @param named the bidders that new names mention
 * @param buyers the bidders to whom corrections give lots
 * @param merges the entries that make two guests one, and so mention both
 */
record Appearances(
        List<Bidder> present,
        List<Bidder> posted,
        List<Bidder> named,
        List<Bidder> buyers,
        List<Change.NewName> newNames,
        List<Change.Merge> merges) {
    static final Appearances NONE = new Appearances(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    Stream<Bidder> mentioned() {
        return Stream.concat(
                Stream.of(posted, named, buyers).flatMap(List::stream),
                merges.stream().flatMap(one -> Stream.of(one.from(), one.into())));
    }

    Appearances with(List<Change.NewName> more) {
        return new Appearances(
                present,
                posted,
                Stream.concat(named.stream(), more.stream().map(Change.NewName::bidder))
                        .toList(),
                buyers,
                Stream.concat(newNames.stream(), more.stream()).toList(),
                merges);
    }

    Appearances replacing(Bidder before, Bidder after) {
        List<Bidder> replaced =
                present.stream().map(one -> one.equals(before) ? after : one).toList();
        return new Appearances(replaced, posted, named, buyers, newNames, merges);
    }

    /** Divides the appearances by their bidders' positions, which may be null. */
    Map<Integer, Appearances> split(Function<Bidder, Integer> position) {
        Map<Integer, Appearances> parts = new HashMap<>();
        Function<Bidder, Appearances> part = bidder -> parts.computeIfAbsent(
                position.apply(bidder),
                any -> new Appearances(
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>()));
        present.forEach(one -> part.apply(one).present.add(one));
        posted.forEach(one -> part.apply(one).posted.add(one));
        named.forEach(one -> part.apply(one).named.add(one));
        buyers.forEach(one -> part.apply(one).buyers.add(one));
        newNames.forEach(one -> part.apply(one.bidder()).newNames.add(one));
        merges.forEach(one -> part.apply(one.into()).merges.add(one));
        return parts;
    }
}
