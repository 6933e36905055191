package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.desktop.model.items.MoneyFormat;

/** Fills in the placeholders in braces from the running lesson. */
final class Placeholder {
    private static final Pattern BRACES = Pattern.compile("\\{([^{}]*)\\}");
    private static final Map<String, Function<LessonCluster, String>> KNOWN = new TreeMap<>(Map.of(
            "how the manager was elected", cluster -> electionSummary(cluster, true),
            "how the auctioneer was elected", cluster -> electionSummary(cluster, false),
            "the auction", LessonCluster::auctionId,
            "the price",
                    cluster -> cluster.auction()
                            .map(state ->
                                    MoneyFormat.PLAIN.format(state.standing().priceCents()))
                            .orElse("unknown"),
            "the highest bidder",
                    cluster -> cluster.auction()
                            .map(state -> state.standing().leaderName())
                            .filter(name -> !name.isEmpty())
                            .orElse("nobody")));

    private Placeholder() {}

    /** Omits the final full stop, because a lesson writes its own after the placeholder. */
    private static String electionSummary(LessonCluster cluster, boolean ofRing) {
        return cluster.election(ofRing)
                .map(account -> account.sentence(cluster).replaceFirst("\\.$", ""))
                .orElse("no node was elected");
    }

    /** Returns the placeholders in the text that are not valid. */
    static List<String> unknown(String text) {
        List<String> unknown = new ArrayList<>();
        for (Matcher braces = BRACES.matcher(text); braces.find(); ) {
            if (of(braces.group(1).strip()) == null) {
                unknown.add(braces.group(1));
            }
        }
        return unknown;
    }

    static String usage() {
        return String.join(", ", KNOWN.keySet()) + ", " + String.join(", ", Measure.phrases()) + ", "
                + NodeSelector.USAGE;
    }

    static String fill(String text, LessonCluster cluster) {
        return BRACES.matcher(text)
                .replaceAll(braces ->
                        Matcher.quoteReplacement(of(braces.group(1).strip()).apply(cluster)));
    }

    private static Function<LessonCluster, String> of(String words) {
        Function<LessonCluster, String> known = KNOWN.get(words);
        if (known != null) {
            return known;
        }
        return NodeSelector.parse(words)
                .<Function<LessonCluster, String>>map(selector -> selector::names)
                .orElseGet(() -> measured(words));
    }

    private static Function<LessonCluster, String> measured(String words) {
        if (!Measure.phrases().contains(words)) {
            return null;
        }
        Measure measure = Measure.parse(words);
        return cluster -> measure.in(cluster).text();
    }
}
