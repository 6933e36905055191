package org.gavel.desktop.pictures;

import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import org.gavel.protocol.auction.SaleLot;

/**
 * The names and amounts that a tour enters.
 *
 * @param factor what the tour's usual amounts are multiplied by
 */
record Sample(String currency, long factor, String surname, String subtitle) {
    static final Sample USUAL = new Sample("€", 1, "", "");
    static final Sample LONG =
            new Sample("EUR", 8_888, " Wolkenstein-Montgomery", " from the friends of the Riverside Community School");

    long cents(long usualEuros) {
        return usualEuros * 100 * factor;
    }

    String name(String firstName) {
        return firstName + surname;
    }

    String title(String shortTitle) {
        return shortTitle + subtitle;
    }

    SaleLot lot(int number, String title, String description, long euros) {
        return aLot(Integer.toString(number), title(title))
                .description(description)
                .start(cents(euros))
                .increment(5_00)
                .build();
    }
}
