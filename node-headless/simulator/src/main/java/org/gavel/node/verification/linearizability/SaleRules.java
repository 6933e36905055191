package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * The format of a sale and its bid increments.
 *
 * @param steps the increments by price, for lots without their own; if empty, any higher bid is enough
 * @param rules the version of the rules, so that a history from an earlier release keeps its verdict
 */
public record SaleRules(SaleWay way, List<Step> steps, RuleSet rules) {
    private static final int STEPS_MAX = 1_000;
    private static final int KEYWORD_CHARS_MAX = 20;
    /** The default increment is a tenth of the price, rounded down to 1, 2 or 5 times a power of ten. */
    private static final long[] ROUND = {1, 2, 5};

    private static final long INCREMENT_CENTS_MIN = 50;
    private static final long DEFAULT_TABLE_END_CENTS = 1_000_000_000_000_000L;

    /** The increment that applies from a given price upwards. */
    public record Step(long fromCents, long stepCents) {}

    public SaleRules {
        steps = List.copyOf(steps);
    }

    /** Returns the rules for the terms that the organiser chose. */
    public static SaleRules of(SaleTerms terms) {
        List<Step> steps = new ArrayList<>();
        terms.steps().table().forEach(row -> steps.add(new Step(row.fromCents(), row.stepCents())));
        if (steps.isEmpty()) {
            steps.add(new Step(0, INCREMENT_CENTS_MIN));
            for (long power = 10; power < DEFAULT_TABLE_END_CENTS; power *= 10) {
                for (long round : ROUND) {
                    if (round * power > INCREMENT_CENTS_MIN) {
                        steps.add(new Step(round * power * 10, round * power));
                    }
                }
            }
        }
        return new SaleRules(terms.way(), steps, RuleSet.CURRENT);
    }

    long stepAbove(long priceCents) {
        long step = steps.isEmpty() ? 1 : steps.get(0).stepCents();
        for (Step row : steps) {
            step = row.fromCents() <= priceCents ? row.stepCents() : step;
        }
        return step;
    }

    JsonObject toJson() {
        return Json.object("way", way.word(), "steps", steps, RuleSet.FIELD, rules.number());
    }

    /** Parses the rules, or returns null if these are the terms of a single-item auction. */
    static SaleRules of(HistoryValue in) throws MalformedException {
        if (!in.has("way")) {
            return null;
        }
        SaleWay way =
                Worded.find(SaleWay.class, in.text("way", KEYWORD_CHARS_MAX)).orElse(null);
        if (way == null) {
            throw new MalformedException("the \"way\" of a sale must be live, timed or silent, not '"
                    + in.text("way", KEYWORD_CHARS_MAX) + "'");
        }
        List<Step> steps = new ArrayList<>();
        for (HistoryValue row : in.objects("steps", STEPS_MAX)) {
            steps.add(new Step(row.cents("from"), row.cents("step")));
        }
        return new SaleRules(way, steps, RuleSet.of(in.numberOr(RuleSet.FIELD, RuleSet.FORMAT_7.number())));
    }
}
