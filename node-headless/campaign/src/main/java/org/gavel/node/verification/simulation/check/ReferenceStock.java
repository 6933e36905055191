package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Uid;

/** The purchases of one {@link LotModel}, kept as one entry for each unit. */
final class ReferenceStock {
    private record Unit(long serial, Uid buyer, long cents) {}

    private final List<Unit> units = new ArrayList<>();
    /** The corrected holders by serial number, and the paddles that the corrections name for them. */
    private final Map<Long, Uid> holders = new HashMap<>();

    private final Map<Long, Integer> paddles = new HashMap<>();
    private long serials;

    void sell(Uid buyer, long count, long cents) {
        for (int i = 0; i < count; i++) {
            units.add(new Unit(++serials, buyer, cents));
        }
    }

    void correct(JsonArray corrections) {
        holders.clear();
        paddles.clear();
        for (JsonElement one : corrections) {
            long serial = one.getAsJsonObject().get("serial").getAsLong();
            if (serial <= serials) {
                holders.put(serial, Uid.parseHex(one.getAsJsonObject().get("id").getAsString()));
                paddles.put(serial, one.getAsJsonObject().get("paddle").getAsInt());
            }
        }
    }

    private Uid holder(Unit unit) {
        return holders.getOrDefault(unit.serial, unit.buyer);
    }

    private List<Unit> held() {
        return units.stream().filter(unit -> !holder(unit).isNobody()).toList();
    }

    /**
     * Removes the last unit of a paddle, or of anybody for 0. Returns false if there is none.
     *
     * @param paddleOf gives a participant's paddle, or 0 for anybody else
     */
    boolean takeBack(int paddle, ToIntFunction<Uid> paddleOf) {
        Unit last = null;
        for (Unit unit : held()) {
            int inSale = paddleOf.applyAsInt(holder(unit));
            if (paddle == 0 || paddle == (inSale > 0 ? inSale : paddles.get(unit.serial))) {
                last = unit;
            }
        }
        return units.remove(last);
    }

    int sold() {
        return held().size();
    }

    int bought() {
        return units.size();
    }

    long cents() {
        return held().stream().mapToLong(Unit::cents).sum();
    }

    String digest(String lot) {
        return held().stream()
                .map(unit -> SaleDigest.purchase(
                        lot + "/" + unit.serial, holder(unit).toString(), unit.cents))
                .collect(Collectors.joining());
    }
}
