package org.gavel.desktop.screens.sale.lists;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.merge.MergePlan;
import org.gavel.protocol.auction.SaleWord;

/** Decides whether the plan that a clerk has reviewed may still be sent to a running sale. It uses no controls. */
final class ListUpdate {
    private final SaleModel sale;
    private LotList list;
    private MergePlan plan;
    private String refusal;

    ListUpdate(SaleModel sale) {
        this.sale = sale;
    }

    /** Plans the update for the sale as it stands. An empty list means that there is no usable one. */
    void review(Optional<LotList> usable) {
        list = usable.orElse(null);
        plan = list == null ? null : plannedNow().orElse(null);
    }

    private Optional<MergePlan> plannedNow() {
        try {
            return Optional.of(MergePlan.of(sale.info().withGuestNames(sale.guestNames()), list, sale.money()::format));
        } catch (IllegalArgumentException e) {
            refusal = LedgerModel.sentence(e);
            return Optional.empty();
        }
    }

    /** Returns why a list that is in order by itself does not fit this sale. */
    Optional<String> refusal() {
        return list != null && plan == null ? Optional.of(refusal) : Optional.empty();
    }

    Optional<MergePlan> plan() {
        return Optional.ofNullable(plan);
    }

    /** Returns sentences on the prices that the sale would not offer as the list writes them. */
    List<String> notes() {
        return list == null
                ? List.of()
                : list.noteFor(sale.info().way()).stream()
                        .map(LedgerModel::sentence)
                        .toList();
    }

    /** Returns the doubts about the list, if it has any. */
    Optional<String> risk() {
        return plan().map(reviewed -> reviewed.entry().assess(MoneyFormat.notation()))
                .filter(Assessment::isDoubtful)
                .map(Assessment::reasons);
    }

    /** @param confirmed whether the clerk has confirmed the doubts */
    boolean maySend(boolean confirmed) {
        return plan != null && (confirmed || risk().isEmpty());
    }

    /**
     * Returns the command, or an empty result if bids or lots that arrived during the review have outdated the plan.
     */
    Optional<SaleWord> command() {
        return plan().filter(reviewed -> plannedNow().filter(reviewed::covers).isPresent())
                .map(MergePlan::command);
    }
}
