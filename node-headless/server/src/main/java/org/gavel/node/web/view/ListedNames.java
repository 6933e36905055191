package org.gavel.node.web.view;

import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.Names;

/** The names of the guests who have a paddle in the room. Any thread may use it. */
final class ListedNames {
    private final Ledger ledger;
    private List<Set<String>> names;

    ListedNames(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
     * Returns true if a guest who types this name may be on the list. Lists say "Berger, Anna" or "Anna and Ben Berger"
     * where the guest types "Anna Berger" or just "Anna", so it compares words, without their accents.
     */
    boolean mayInclude(String name) {
        Set<String> typed = words(name);
        return !typed.isEmpty()
                && names().stream()
                        .anyMatch(
                                listed -> listed.containsAll(typed) || listed.size() > 1 && typed.containsAll(listed));
    }

    /** Most readings of the ledger see no check-in, so the names are split only when they are needed. */
    private synchronized List<Set<String>> names() {
        if (names == null) {
            names = ledger.unmerged().guests().stream()
                    .filter(guest -> !guest.reference().isClient())
                    .map(guest -> words(guest.name()))
                    .toList();
        }
        return names;
    }

    private static Set<String> words(String name) {
        return Stream.of(Normalizer.normalize(Names.key(name), Normalizer.Form.NFKD)
                        .replaceAll("\\p{M}", "")
                        .split("[^\\p{L}\\p{N}]+"))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }
}
