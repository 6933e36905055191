package org.gavel.desktop.screens.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.model.event.SavedResults;
import org.gavel.desktop.screens.overview.ReadyStep.Kind;
import org.gavel.desktop.ui.SaleStep;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.event.EventSentences;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.Pseudonyms;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventProfile;

/** Works out the steps from the first bid to the erased names. None of them is done while a sale is unfinished. */
final class EveningSteps {
    private final EventProfile profile;
    private final List<SaleSummary> sales;
    private final Ledger ledger;
    private final boolean over;

    private EveningSteps(EventProfile profile, List<SaleSummary> sales, Ledger ledger) {
        this.profile = profile;
        this.sales = sales;
        this.ledger = ledger;
        over = BiddingState.of(sales) == BiddingState.ENDED;
    }

    /** @param unconfirmed the event's computers that may have the names although the ledger has none */
    static List<ReadyStep> of(
            String eventName,
            EventProfile profile,
            List<Computer> unconfirmed,
            List<SaleSummary> sales,
            Ledger ledger) {
        EveningSteps steps = new EveningSteps(profile, sales, ledger);
        return List.of(
                steps.selling(),
                steps.payments(),
                steps.results(),
                steps.computers(),
                steps.names(eventName, unconfirmed));
    }

    /** Finds a sale that has no lots left, unless another one waits for its start. */
    static Optional<SaleSummary> saleToEnd(List<SaleSummary> sales) {
        if (sales.stream().anyMatch(SaleSummary::isReady)) {
            return Optional.empty();
        }
        return sales.stream().filter(sale -> SaleStep.of(sale) == SaleStep.END).findFirst();
    }

    private ReadyStep selling() {
        Optional<SaleSummary> toEnd = saleToEnd(sales);
        if (toEnd.isPresent()) {
            return new ReadyStep(
                    Kind.SELLING, false, "No lots are left in " + toEnd.get().title(), SaleStep.END.label());
        }
        long ready = sales.stream().filter(SaleSummary::isReady).count();
        String state =
                switch (BiddingState.of(sales)) {
                    case UNKNOWN -> "This computer cannot tell whether bidding is open";
                    case OPEN -> "Bidding is open";
                    case PAUSED -> "Bidding is paused";
                    case NOT_STARTED -> "No sale is open";
                    case ENDED -> "Bidding has ended";
                };
        return ready == 0
                ? new ReadyStep(Kind.SELLING, over, state, "")
                : new ReadyStep(
                        Kind.SELLING,
                        false,
                        state + "; " + Plurals.count(ready, "sale") + " still to start",
                        "Start bidding…");
    }

    private ReadyStep payments() {
        int unpaid = ledger.unpaid().size();
        int refunds = ledger.refundsDue().size();
        String detail;
        if (ledger.isIncomplete()) {
            detail = (unpaid > 0 ? Plurals.count(unpaid, "unpaid bill") + ", and the" : "The")
                    + " bills may be incomplete";
        } else if (unpaid + refunds > 0) {
            detail = (unpaid > 0 ? Plurals.count(unpaid, "unpaid bill") : "")
                    + (unpaid > 0 && refunds > 0 ? ", " : "")
                    + (refunds > 0 ? Plurals.count(refunds, "refund") + " due" : "");
        } else {
            detail = over ? "No bill is unpaid" : "No bill is unpaid so far";
        }
        boolean done = over && unpaid + refunds == 0 && !ledger.isIncomplete();
        return new ReadyStep(Kind.PAYMENTS, done, detail, done ? "" : "Open Checkout");
    }

    private ReadyStep results() {
        SavedResults saved = SavedResults.of(profile, ledger);
        String detail =
                switch (saved) {
                    case NONE -> "Who bought what, and who has paid";
                    case OUTDATED ->
                        over ? "They have changed since they were saved" : "Save them again after the last sale";
                    case UNKNOWN -> "This computer cannot tell whether the saved ones are up to date";
                    case CURRENT -> "The saved spreadsheet is up to date";
                };
        return new ReadyStep(Kind.RESULTS, over && saved == SavedResults.CURRENT, detail, "Save the results…");
    }

    private ReadyStep computers() {
        int count = profile.computers().size();
        return count > 1
                ? new ReadyStep(
                        Kind.RETURN, false, "The event is on " + count + " computers", over ? "Return one…" : "")
                : new ReadyStep(Kind.RETURN, over, "The event is on one computer", "");
    }

    private ReadyStep names(String eventName, List<Computer> unconfirmed) {
        boolean erased = over && !ledger.isIncomplete() && !Pseudonyms.anyRealName(ledger);
        if (erased && !unconfirmed.isEmpty()) {
            return new ReadyStep(
                    Kind.ERASE, false, EventSentences.names(unconfirmed) + " may still have them", "Erase names…");
        }
        return erased
                ? new ReadyStep(Kind.ERASE, true, otherCopies(eventName), "Delete this event…")
                : new ReadyStep(Kind.ERASE, false, "Also phone numbers and e-mails", over ? "Erase names…" : "");
    }

    /** Gavel cannot know whether those copies have been deleted, so the reminder stays. */
    private String otherCopies(String eventName) {
        List<String> copies = new ArrayList<>(StrayCopies.removed(profile).stream()
                .map(name -> "the copy on " + name)
                .toList());
        EventSentences.original(eventName).ifPresent(any -> copies.add("the original of this restored event"));
        return copies.isEmpty() ? "The bills name no guest" : "Also delete " + EventSentences.list(copies);
    }
}
