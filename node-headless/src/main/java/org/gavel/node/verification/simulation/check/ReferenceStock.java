package org.gavel.node.verification.simulation.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Uid;

/** The purchases of one {@link LotModel}, kept as one entry for each unit. */
final class ReferenceStock {
    private record Unit(long serial, long command, Uid buyer, long cents) {}

    private final List<Unit> units = new ArrayList<>();
    private long serials;
    private long commands;

    void sell(Uid buyer, long count, long cents) {
        commands++;
        for (int i = 0; i < count; i++) {
            units.add(new Unit(++serials, commands, buyer, cents));
        }
    }

    /**
     * Removes what the last command of this buyer, or of anybody for null, has bought. Returns false if there is none.
     */
    boolean takeBack(Uid buyer) {
        long last = units.stream()
                .filter(unit -> buyer == null || unit.buyer.equals(buyer))
                .mapToLong(Unit::command)
                .max()
                .orElse(0);
        return units.removeIf(unit -> unit.command == last);
    }

    int sold() {
        return units.size();
    }

    long cents() {
        return units.stream().mapToLong(Unit::cents).sum();
    }

    String digest(String lot) {
        return units.stream()
                .map(unit -> SaleDigest.purchase(lot + "/" + unit.serial, unit.buyer.toString(), unit.cents))
                .collect(Collectors.joining());
    }
}
