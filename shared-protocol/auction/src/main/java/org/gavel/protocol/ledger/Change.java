package org.gavel.protocol.ledger;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.wire.OrNull;

/**
 * What one entry of the ledger changes. {@link Changes} prepares them. {@link EntryJson} stores them under the names of
 * their components, so renaming one changes the format.
 */
public sealed interface Change {
    /** Returns the bidders whom this change mentions. The ring gives none of their paddles to a new guest. */
    List<Bidder> bidders();

    /** Returns true if an entry with the given change can be the result of recording this one. */
    default boolean isRecordedAs(Change recorded) {
        return equals(recorded);
    }

    /**
     * Changes the buyer or the price of a sold lot. A new buyer also ends an earlier void.
     *
     * @param buyer the right buyer, or null to keep the buyer
     * @param priceCents the right price, or null to keep the price
     * @param secondChance whether the lot goes to a bidder of its {@link SecondChances ranking}, or null if the entry
     *     does not say, as before log format 20
     */
    record Correction(Hammer hammer, @OrNull Bidder buyer, @OrNull Long priceCents, @OrNull Boolean secondChance)
            implements Change {
        @Override
        public List<Bidder> bidders() {
            return Stream.ofNullable(buyer).toList();
        }
    }

    /** Takes a sold lot off its buyer's bill. */
    record Voiding(Hammer hammer) implements Change {
        @Override
        public List<Bidder> bidders() {
            return List.of();
        }
    }

    /**
     * Keeps a paper bid that has not won on record for {@link SecondChances}. It changes no bill.
     *
     * @param behindCents a lower bid that the rules did not let this one outbid, and behind which it ranks; or 0
     */
    record PaperBid(Hammer hammer, Bidder bidder, long cents, long behindCents) implements Change {
        @Override
        public List<Bidder> bidders() {
            return List.of(bidder);
        }
    }

    /** Gives names to bidders. */
    record Naming(List<NewName> names) implements Change {
        public Naming {
            names = List.copyOf(names);
        }

        @Override
        public List<Bidder> bidders() {
            return names.stream().map(NewName::bidder).toList();
        }
    }

    /** One name of a {@link Naming}. */
    record NewName(Bidder bidder, String name) {}

    /**
     * Adds a line without premium to a guest's bill.
     *
     * @param isAsked whether the amount's currency was chosen on purpose, as it is in every recorded charge. Otherwise
     *     it only stood beside the amount, if at all, and the charge is in the cluster's currency.
     */
    record Charge(Bidder guest, String title, Amount amount, boolean isAsked) implements Change {
        /** The manager decides on the currency and its spelling. */
        @Override
        public boolean isRecordedAs(Change recorded) {
            return recorded instanceof Charge it
                    && guest.equals(it.guest)
                    && title.equals(it.title)
                    && amount.cents() == it.amount.cents();
        }

        @Override
        public List<Bidder> bidders() {
            return List.of(guest);
        }
    }

    /**
     * Records money that was received, or refunded if an amount is negative.
     *
     * @param amounts one amount per currency
     * @param seen the number of entries that the desk knew, by which the ring detects a second desk's payment
     */
    record Payment(Bidder guest, PaymentMethod method, List<Amount> amounts, int seen) implements Change {
        public Payment {
            amounts = List.copyOf(amounts);
        }

        @Override
        public List<Bidder> bidders() {
            return List.of(guest);
        }
    }

    /**
     * Records that a guest has taken lots home.
     *
     * @param lots the lots, each as {@link Hammer#address}
     */
    record Collection(Bidder guest, List<String> lots) implements Change {
        public Collection {
            lots = List.copyOf(lots);
        }

        @Override
        public List<Bidder> bidders() {
            return List.of(guest);
        }
    }

    /** Leaves a sale out of the bills, or takes it back in. */
    record Exclusion(String saleId, boolean excluded) implements Change {
        @Override
        public List<Bidder> bidders() {
            return List.of();
        }
    }

    /** Leaves a sale out of the bills, and hides it from phones and the projector. */
    record Cancellation(String saleId) implements Change {
        @Override
        public List<Bidder> bidders() {
            return List.of();
        }
    }

    /** Makes two guests one, who has both paddles and the name of {@code into}. */
    record Merge(Bidder from, Bidder into) implements Change {
        @Override
        public List<Bidder> bidders() {
            return List.of(from, into);
        }
    }

    /** Sets the event's title. */
    record Title(String title) implements Change {
        @Override
        public List<Bidder> bidders() {
            return List.of();
        }
    }

    /** Cancels the effect of an earlier entry, which stays on record. */
    record Reversal(int number) implements Change {
        @Override
        public List<Bidder> bidders() {
            return List.of();
        }
    }
}
