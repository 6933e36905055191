package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.wire.MalformedException;

/**
 * Compares every copy of a sale with the reference model: the nodes' replicas, the clients' views and the ring's
 * record. It also compares each answer to a client with the log entry that the answer names.
 */
final class SaleReplicaCheck implements OperationObserver {
    private final Function<String, AuctionRecord> auctions;
    private final Consumer<Violation> violations;
    /** The operation that was told each log position. No two commands may share a position. */
    private final Map<String, Long> positions = new HashMap<>();

    /** @param auctions looks up an auction by ID; returns null if nothing of it was ever committed */
    SaleReplicaCheck(Function<String, AuctionRecord> auctions, Consumer<Violation> violations) {
        this.auctions = auctions;
        this.violations = violations;
    }

    private ReferenceSale model(String saleId) {
        AuctionRecord auction = auctions.apply(saleId);
        return auction == null ? null : auction.model().sale();
    }

    /** Returns the lots that the ledger has changed. It can oversell one, by reversing a void after the next sale. */
    List<String> amendedLots(String saleId) {
        ReferenceSale model = model(saleId);
        return model == null
                ? List.of()
                : model.lots().stream()
                        .filter(LotModel::isAmended)
                        .map(LotModel::number)
                        .toList();
    }

    // ---------------------------------------------------------------- clients

    /** Returns a command without the name and the clock that the client and the auctioneer add. */
    private static JsonObject unsigned(byte[] command) {
        JsonObject json = JsonParser.parseString(new String(command, StandardCharsets.UTF_8))
                .getAsJsonObject();
        json.remove("name");
        json.remove("wallClock");
        return json;
    }

    @Override
    public void onOk(Operation operation, Object result) {
        if (operation.kind() != Operation.Kind.SAY || ((BidResult) result).seq() == 0) {
            return;
        }
        BidResult answer = (BidResult) result;
        AuctionRecord auction = auctions.apply(operation.auctionId());
        Committed entry = auction == null ? null : auction.log().at(answer.seq());
        Long other = positions.put(operation.auctionId() + " " + answer.seq(), operation.id());
        boolean same = entry != null
                && unsigned(entry.entry().body())
                        .equals(unsigned(operation.word().toBytes()))
                && entry.hasOutcome(answer.outcome());
        if (!same || other != null) {
            violations.accept(new Violation(
                    InvariantNames.BID_KEPT,
                    operation.process() + " was told " + answer + " for its command " + operation.word() + " to "
                            + operation.auctionId()
                            + (other != null
                                    ? ", as operation " + other + " was"
                                    : ", but the committed entry is "
                                            + (entry == null
                                                    ? "nothing"
                                                    : entry.entry() + " "
                                                            + new String(entry.outcome(), StandardCharsets.UTF_8)))));
        }
    }

    @Override
    public void onSale(String process, SaleInfo sale) {
        sale.lots().stream()
                .filter(lot -> lot.hasFixedPrice()
                        && lot.fixedPrice().quantity() != null
                        && lot.fixedPrice().sold() > lot.fixedPrice().quantity())
                .filter(lot -> !amendedLots(sale.saleId()).contains(lot.lot()))
                .forEach(lot -> violations.accept(new Violation(
                        InvariantNames.NEVER_OVERSOLD, process + " shows " + lot + " of " + sale.saleId())));
        ReferenceSale model = model(sale.saleId());
        String expected = model == null
                ? null
                : sale.position().seq() == 0
                        ? model.digest()
                        : model.digestAt(sale.position().seq());
        if (expected == null || !expected.equals(SaleDigest.of(sale))) {
            violations.accept(new Violation(
                    InvariantNames.SALE_COPIES,
                    process + " shows at number " + sale.position().seq() + " of " + sale.saleId() + "\n"
                            + SaleDigest.of(sale) + "\nbut the state was\n" + expected));
        }
    }

    // ---------------------------------------------------------------- nodes

    /** Checks a node that has applied more of its auction's log. */
    void look(SimulatedNode node, AuctionGroup replica, long committedIndex) {
        AuctionState state = replica.machine().state();
        ReferenceSale model = state != null && state.isSale() ? model(replica.auctionId()) : null;
        String expected = model == null ? null : model.digestAt(committedIndex);
        if (expected != null && !expected.equals(SaleDigest.of(state.snapshot()))) {
            throw new Violation(
                    InvariantNames.SALE_COPIES,
                    node + " has at number " + committedIndex + " of "
                            + replica.auctionId() + "\n" + SaleDigest.of(state.snapshot())
                            + "\nbut it should be\n" + expected);
        }
    }

    /**
     * Checks that the ring's record of a finished sale matches the sale's own log. Bills are written from that record
     * alone.
     *
     * @return whether the ring has a record
     */
    boolean isKept(SimulatedNode node, DirectoryEntry sale) {
        ReferenceSale model = model(sale.auctionId());
        if (model == null || !model.isOver() || !sale.result().startsWith("{\"type\":\"closed\"")) {
            return false;
        }
        try {
            String kept = SaleDigest.of(AuctionSnapshot.fromBytes(sale.record().getBytes(StandardCharsets.UTF_8)));
            if (!kept.equals(model.digest())) {
                throw new Violation(
                        InvariantNames.SALE_COPIES,
                        node + " stores for " + sale.auctionId() + "\n" + kept + "\nbut it ended as\n"
                                + model.digest());
            }
            return true;
        } catch (MalformedException e) {
            throw new Violation(
                    InvariantNames.SALE_COPIES,
                    node + " keeps a record of " + sale.auctionId() + " that cannot be read: " + e.getMessage());
        }
    }
}
