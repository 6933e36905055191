package org.gavel.protocol.ledger;

import java.util.Optional;

/**
 * A reason why a ledger may be incomplete.
 *
 * @param saleId the only sale that is affected, or nothing if anything may be missing
 * @param sentence the cause and the remedy
 */
public record Gap(Optional<String> saleId, String sentence) {
    public static Gap ofSale(String saleId, String sentence) {
        return new Gap(Optional.of(saleId), sentence);
    }

    public static Gap ofAll(String sentence) {
        return new Gap(Optional.empty(), sentence);
    }

    boolean affects(String sale) {
        return saleId.map(sale::equals).orElse(true);
    }
}
