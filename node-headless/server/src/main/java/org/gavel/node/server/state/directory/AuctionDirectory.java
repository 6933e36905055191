package org.gavel.node.server.state.directory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.ledger.Change;

/**
 * The table of auctions, with its two indexes: those whose nodes are busy in the order of their claims, those that are over and freed in the order of their ends.
 * It keeps every auction that a bill depends on, and says when it has no room for another.
 */
final class AuctionDirectory {
    private final ResultLimits limits;
    private final Map<String, DirectoryEntry> byId = new LinkedHashMap<>();
    private final Map<String, String> idByRequest = new HashMap<>();
    private final Map<PeerId, List<String>> idsByBusyNode = new HashMap<>();
    /** The IDs of the auctions that bills depend on, although they may have sold nothing. */
    private final Set<String> corrected = new HashSet<>();
    /** The IDs of the single auctions that are over and have a buyer. */
    private final Set<String> sold = new HashSet<>();
    /** False while replaying a log from before format 19, which forgot the oldest auctions and lots whatever they had sold. */
    private boolean keepsBills;
    /** The number of forgotten auctions that no bill depended on. */
    private long unbilledForgotten;

    AuctionDirectory(ResultLimits limits) {
        this.limits = limits;
    }

    void keepBills() {
        keepsBills = true;
    }

    /** Returns why another auction, or another sale of many lots, cannot start. */
    Optional<String> refusal(boolean isSale) {
        return limits.refusal(byId.size() < limits.billedMax() ? 0 : billed(), isSale ? recordsChars() : 0, isSale);
    }

    /** Returns a warning if starts will soon be refused, or are already. */
    Optional<String> limitWarning() {
        return limits.warning(billed(), recordsChars());
    }

    private long billed() {
        return byId.values().stream().filter(entry -> !entry.freed() || isBilled(entry)).count();
    }

    /** Returns why a ledger entry cannot be made: it would sell the item of an auction that was forgotten after the clerk had read it. */
    Optional<String> refusal(Change change) {
        return unbilledForgotten > 0 && change instanceof Change.Correction it && !byId.containsKey(it.hammer().saleId())
                ? Optional.of("the cluster no longer has auction " + it.hammer().saleId() + "; auction the item again, or enter a charge") : Optional.empty();
    }

    /** Keeps the auction that a ledger entry corrects. */
    void onEntry(Change change) {
        if (change instanceof Change.Correction it) {
            corrected.add(it.hammer().saleId());
        }
    }

    private boolean isBilled(DirectoryEntry entry) {
        return entry.assignment().item().sale() != null && entry.stage() != AuctionStage.LAPSED
                || sold.contains(entry.auctionId()) || corrected.contains(entry.auctionId());
    }

    long unbilledForgotten() {
        return unbilledForgotten;
    }

    /** Adds or replaces, and forgets what was over first if there are too many. Never one whose nodes still serve it: they learn from here that they may go. */
    void put(DirectoryEntry entry) {
        DirectoryEntry before = byId.get(entry.auctionId());
        if (entry.freed() && before != null && !before.freed()) {
            byId.remove(entry.auctionId());
        }
        index(entry);
        prune();
        if (!keepsBills) {
            pruneRecords();
        }
        indexNodes();
    }

    private void index(DirectoryEntry entry) {
        byId.put(entry.auctionId(), entry);
        idByRequest.put(entry.assignment().requestId(), entry.auctionId());
        if (entry.hasBuyer()) {
            sold.add(entry.auctionId());
        }
    }

    private long recordsChars() {
        return byId.values().stream().mapToLong(entry -> entry.record().length()).sum();
    }

    private void pruneRecords() {
        long chars = recordsChars();
        for (DirectoryEntry entry : all()) {
            if (chars > limits.recordsCharsMax() && !entry.record().isEmpty()) {
                chars -= entry.record().length();
                byId.put(entry.auctionId(), entry.withRecord(""));
            }
        }
    }

    private void prune() {
        if (byId.size() <= limits.unbilledMax()) {
            return;
        }
        long over = byId.values().stream().filter(this::mayForget).count();
        for (Iterator<DirectoryEntry> all = byId.values().iterator(); over > limits.unbilledMax() && all.hasNext();) {
            DirectoryEntry entry = all.next();
            if (mayForget(entry)) {
                all.remove();
                sold.remove(entry.auctionId());
                unbilledForgotten += keepsBills ? 1 : 0;
                idByRequest.remove(entry.assignment().requestId(), entry.auctionId());
                over--;
            }
        }
    }

    private boolean mayForget(DirectoryEntry entry) {
        return entry.freed() && !(keepsBills && isBilled(entry));
    }

    private void indexNodes() {
        idsByBusyNode.clear();
        for (DirectoryEntry entry : byId.values()) {
            if (entry.isBusy()) {
                entry.group().members().forEach(node -> idsByBusyNode.computeIfAbsent(node.peer(), peer -> new ArrayList<>()).add(entry.auctionId()));
            }
        }
    }

    Optional<DirectoryEntry> byId(String auctionId) {
        return Optional.ofNullable(byId.get(auctionId));
    }

    Optional<DirectoryEntry> byRequest(String requestId) {
        return Optional.ofNullable(idByRequest.get(requestId)).map(byId::get);
    }

    /** Returns the auctions that this incarnation of a node serves, the oldest first. */
    List<DirectoryEntry> byNode(NodeRef node) {
        List<String> ids = idsByBusyNode.get(node.peer());
        return ids == null ? List.of() : ids.stream().map(byId::get).toList();
    }

    List<DirectoryEntry> all() {
        return new ArrayList<>(byId.values());
    }

    /** Returns the snapshot's field that {@link #replaceAll} takes, which is null until the directory keeps bills. */
    Long unbilledForgottenToJson() {
        return keepsBills ? unbilledForgotten : null;
    }

    void replaceAll(Collection<DirectoryEntry> entries, Long forgotten) {
        byId.clear();
        idByRequest.clear();
        sold.clear();
        corrected.clear();
        keepsBills = forgotten != null;
        unbilledForgotten = keepsBills ? forgotten : 0;
        entries.forEach(this::index);
        indexNodes();
    }
}
