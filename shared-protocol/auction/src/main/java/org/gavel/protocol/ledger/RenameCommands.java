package org.gavel.protocol.ledger;

import java.util.List;
import java.util.stream.Collectors;
import org.gavel.protocol.text.Names;

/** Writes the commands that rename the guests who share a paddle, so that a user can paste them. */
final class RenameCommands {
    private RenameCommands() {}

    /** Returns the commands that give this name to all holders of the paddle, which makes them one guest. */
    static String joining(Ledger ledger, int paddle, String name) {
        return commands(ledger, paddle, othersThan(ledger, paddle, name), name, " and ");
    }

    /** Returns the commands that may be meant by a new name, which may follow the present name of a holder. */
    static String choices(Ledger ledger, int paddle, String typed) {
        for (Guest holder : ledger.guests(paddle)) {
            String present = holder.name() + " ";
            if (typed.regionMatches(true, 0, present, 0, present.length())) {
                return commands(ledger, paddle, List.of(holder), typed.substring(present.length()), "");
            }
        }
        return commands(ledger, paddle, othersThan(ledger, paddle, typed), typed, " or ");
    }

    private static List<Guest> othersThan(Ledger ledger, int paddle, String name) {
        return ledger.guests(paddle).stream()
                .filter(one -> !Names.isStoredAlike(name, one.name()))
                .toList();
    }

    /** Returns the commands that give this name to these holders of the paddle. */
    static String commands(Ledger ledger, int paddle, List<Guest> guests, String name, String separator) {
        return guests.stream()
                .map(guest -> {
                    String byName = paddle + " " + guest.name();
                    String who = ledger.find(byName).size() == 1 ? byName : paddle + " " + guest.label();
                    return "guests " + quoted(who) + " " + quoted(name);
                })
                .collect(Collectors.joining(separator));
    }

    /** Guests choose their own names, so a shell must not expand anything in them. */
    private static String quoted(String text) {
        return text.matches("[^\"$`\\\\!]*") ? '"' + text + '"' : "'" + text.replace("'", "'\"'\"'") + "'";
    }
}
