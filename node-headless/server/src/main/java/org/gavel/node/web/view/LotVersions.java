package org.gavel.node.web.view;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * The lots of a sale, in order, as an immutable list. Successive versions share all blocks of lots that did not change,
 * so that neither replacing a lot nor comparing two versions visits the whole sale.
 */
public final class LotVersions extends AbstractList<LotView> implements RandomAccess {
    private static final int BLOCK = 32;

    private final LotView[][] blocks;
    private final Map<String, Integer> positions;

    private LotVersions(LotView[][] blocks, Map<String, Integer> positions) {
        this.blocks = blocks;
        this.positions = positions;
    }

    /** Creates a list of lots whose numbers differ. */
    public static LotVersions of(List<LotView> lots) {
        LotView[] all = lots.toArray(LotView[]::new);
        LotView[][] blocks = new LotView[(all.length + BLOCK - 1) / BLOCK][];
        Arrays.setAll(blocks, i -> Arrays.copyOfRange(all, i * BLOCK, Math.min(all.length, (i + 1) * BLOCK)));
        Map<String, Integer> positions = new HashMap<>();
        for (int i = 0; i < all.length; i++) {
            positions.put(all[i].lot(), i);
        }
        return new LotVersions(blocks, positions);
    }

    @Override
    public LotView get(int index) {
        return blocks[index / BLOCK][index % BLOCK];
    }

    @Override
    public int size() {
        return positions.size();
    }

    /** Returns the lot with this number. */
    public Optional<LotView> find(String lot) {
        return Optional.ofNullable(positions.get(lot)).map(this::get);
    }

    /** Returns a list in which this lot replaces the one with the same number. */
    public LotVersions with(LotView lot) {
        int index = positions.get(lot.lot());
        LotView[][] copy = blocks.clone();
        copy[index / BLOCK] = blocks[index / BLOCK].clone();
        copy[index / BLOCK][index % BLOCK] = lot;
        return new LotVersions(copy, positions);
    }

    /** Returns true if both lists have the same lot numbers in the same order. */
    public boolean hasSameLots(LotVersions other) {
        return positions.equals(other.positions);
    }

    /** Returns the lots that differ from an earlier version, or all lots unless it {@link #hasSameLots}. */
    public List<LotView> changedSince(LotVersions earlier) {
        if (!hasSameLots(earlier)) {
            return this;
        }
        List<LotView> changed = new ArrayList<>();
        for (int block = 0; block < blocks.length; block++) {
            for (int i = 0; blocks[block] != earlier.blocks[block] && i < blocks[block].length; i++) {
                if (!blocks[block][i].equals(earlier.blocks[block][i])) {
                    changed.add(blocks[block][i]);
                }
            }
        }
        return changed;
    }

    /** Returns the lots that a reader who knows the sale up to this seq may be missing. */
    public List<LotView> changedAfter(long seq) {
        return stream().filter(lot -> lot.seq() > seq).toList();
    }
}
