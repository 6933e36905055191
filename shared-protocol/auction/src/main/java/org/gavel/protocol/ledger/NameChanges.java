package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.LedgerException.Kind;
import org.gavel.protocol.text.Names;

/**
 * Prepares the entries that name guests, for {@link Changes}. Guests whose bills are merged are named one by one, so
 * that each has their own name again if the merge is reversed.
 */
final class NameChanges {
    private final Ledger ledger;
    private final Ledger merged;

    NameChanges(Ledger ledger) {
        this.ledger = ledger.unmerged();
        merged = ledger;
    }

    Change name(int paddle, String name) {
        return new Change.Naming(newNames(paddle, name(name)));
    }

    Change rename(Guest guest, String name) {
        return new Change.Naming(newNames(guest, name(name)));
    }

    List<Change> guestList(List<Changes.Listed> list) {
        Map<Integer, String> names = new LinkedHashMap<>();
        for (Changes.Listed line : list) {
            String earlier = names.putIfAbsent(line.paddle(), name(line.name()));
            if (earlier != null && !Names.isSame(earlier, line.name())) {
                throw new LedgerException(
                        Kind.INVALID,
                        "the list gives paddle " + line.paddle() + " to both " + earlier + " and " + line.name()
                                + "; give each guest a paddle of their own");
            }
        }
        boolean hasErasedNames = Pseudonyms.occurIn(ledger);
        List<Change> changes = new ArrayList<>();
        List<Change.NewName> batch = new ArrayList<>();
        names.forEach((paddle, name) -> {
            if (!isListed(paddle, name)) {
                requireNoOtherClient(paddle, name);
                if (hasErasedNames) {
                    requireNoErasedBidder(paddle, name);
                }
                List<Change.NewName> more = newNames(paddle, name);
                if (batch.size() + more.size() > EntryJson.NAMES_MAX) {
                    changes.add(new Change.Naming(batch));
                    batch.clear();
                }
                batch.addAll(more);
            }
        });
        if (!batch.isEmpty()) {
            changes.add(new Change.Naming(batch));
        }
        return List.copyOf(changes);
    }

    /** A guest with a phone or a program was allotted the paddle, so a list that names it means somebody else. */
    private void requireNoOtherClient(int paddle, String name) {
        for (Guest holder : ledger.guests(paddle)) {
            if (holder.reference().isClient() && !Names.isSame(name, holder.name())) {
                throw new LedgerException(
                        Kind.INVALID,
                        "the list gives paddle " + paddle + " to " + name + ", but " + holder.label()
                                + " already bids with it from a phone or a computer, so nothing was imported; give "
                                + name + " another paddle, or rename paddle " + paddle
                                + " first if they are one person");
            }
        }
    }

    /** Once names are erased, nobody can tell that a list means the guest who has bid, so it must mean a new one. */
    private void requireNoErasedBidder(int paddle, String name) {
        // A paddle that only a merge mentions has no holder of its own.
        List<Guest> used = ledger.guests(paddle).isEmpty()
                ? merged.guests(paddle)
                : ledger.guests(paddle).stream()
                        .filter(holder -> isUsedByErased(holder) && !Names.isSame(name, holder.name()))
                        .toList();
        if (!used.isEmpty()) {
            throw new LedgerException(
                    Kind.INVALID,
                    "the list gives paddle " + paddle + " to " + name + ", but names were erased and "
                            + used.get(0).label() + " has bids or a bill, so nothing was imported; give " + name
                            + " another paddle, or rename paddle " + paddle + " first if they are one person");
        }
    }

    /** A nameless paddle that bids in a running sale is a new guest's, whom the list may name. */
    private boolean isUsedByErased(Guest holder) {
        boolean isNameless = holder.name().isEmpty();
        if (!isNameless && !Pseudonyms.isPseudonym(holder.name())) {
            return false;
        }
        boolean isNew = isNameless && hasBidIn(holder, sale -> !sale.finished());
        return hasBidIn(holder, SaleResult::finished)
                || !isNew && (isOnJointBill(holder) || !ledger.bills(holder).isEmpty());
    }

    private boolean isOnJointBill(Guest guest) {
        return merged.guest(guest.reference())
                .filter(bill -> bill.bidders().size() > guest.bidders().size())
                .isPresent();
    }

    private boolean hasBidIn(Guest guest, Predicate<SaleResult> which) {
        return ledger.sales().stream().filter(which).anyMatch(sale -> guest.bidders().stream()
                .anyMatch(one -> one.saleId().equals(sale.saleId())));
    }

    private boolean isListed(int paddle, String name) {
        List<Guest> holders = ledger.guests(paddle);
        return holders.stream()
                .anyMatch(one -> holders.size() > 1
                        ? Names.isSame(name, one.name())
                        : one.name().equals(name) && one.bidders().contains(onTheList(paddle)));
    }

    private List<Change.NewName> newNames(int paddle, String name) {
        List<Guest> holders = ledger.guests(paddle);
        if (holders.size() > 1) {
            throw new LedgerException(
                    Kind.AMBIGUOUS_GUEST,
                    "paddle " + paddle + " stands for " + holders.size() + " guests: "
                            + Ledger.join(holders, Guest::label) + "; say which one to rename: "
                            + RenameCommands.choices(ledger, paddle, name));
        }
        return holders.isEmpty()
                ? List.of(new Change.NewName(onTheList(paddle(paddle)), name))
                : newNames(holders.get(0), name);
    }

    /** The name is also put on the guest list, so that it outlasts a sale that is left out of the bills. */
    private List<Change.NewName> newNames(Guest given, String name) {
        Guest guest = ledger.guest(given.reference()).orElse(given);
        List<Bidder> bidders = new ArrayList<>(guest.bidders());
        if (!guest.reference().isClient()
                && ledger.guest(onTheList(guest.paddle())).isEmpty()) {
            bidders.add(onTheList(guest.paddle()));
        }
        return bidders.stream().map(one -> new Change.NewName(one, name)).toList();
    }

    private static Bidder onTheList(int paddle) {
        return Bidder.inTheRoom(Bidder.GUEST_LIST, paddle, "");
    }

    static int paddle(int paddle) {
        if (paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            throw new LedgerException(Kind.INVALID, "a paddle is a number from 1 to " + SaleWord.PADDLE_MAX);
        }
        return paddle;
    }

    static String name(String typed) {
        try {
            return Names.parse(typed);
        } catch (IllegalArgumentException e) {
            throw new LedgerException(Kind.INVALID, e.getMessage());
        }
    }
}
