package org.gavel.node.verification.modelcheck;

import java.util.List;
import java.util.stream.Stream;

/** The worlds of the replicated group, from small to whole. */
enum Worlds {
    /** Three bids, nothing else. */
    BIDS(new GroupWorld.Bounds(3, 0, 1, 0, 0, 0), ""),
    ONE_TAKE_OVER(new GroupWorld.Bounds(1, 1, 2, 1, 0, 0), ""),
    SLOW_STORE(new GroupWorld.Bounds(1, 1, 2, 0, 0, 0), ""),
    TWO_TAKE_OVERS(new GroupWorld.Bounds(1, 2, 3, 0, 0, 0), ""),
    TWO_BIDS_ONE_TAKE_OVER(new GroupWorld.Bounds(2, 1, 2, 1, 0, 0), ""),
    THREE_BIDS_ONE_TAKE_OVER(new GroupWorld.Bounds(3, 1, 2, 1, 0, 0), ""),
    /** Ongaro and Ousterhout's figure 8 (2014): f2 has led epoch 2 without f1's bid of epoch 1, now f1 leads epoch 3. Each append carries one entry. */
    RIVALS(new GroupWorld.Bounds(1, 1, 4, 0, 0, 0), "bid active; active>f1; nominate f2 2; f2>f3; f3>f2; nominate f1 3; f1>f3; f3>f1"),
    CHANGE_WITHOUT_BID(new GroupWorld.Bounds(0, 1, 2, 0, 1, 0), ""),
    CHANGE(new GroupWorld.Bounds(1, 1, 2, 0, 1, 0), ""),
    /** A change that puts f3 out is in the log of the active and the spare, and on its way to the old acceptors. */
    PENDING_CHANGE(new GroupWorld.Bounds(1, 2, 3, 0, 1, 0), "replace f3; among active spare"),
    /** The change is committed and a bid behind it, by f1 and the spare; f2 only holds the change, f3 knows nothing. */
    HALF_KNOWN_CHANGE(new GroupWorld.Bounds(1, 2, 3, 0, 1, 0),
            "replace f3; among active spare; among active f1; active>f2; f2>active; among active spare f1; bid active; among active spare f1"),
    /** All but f2 know that the change is committed, f3, which was put out, among them; two messages wait for f2. */
    KNOWN_CHANGE(new GroupWorld.Bounds(1, 1, 2, 0, 1, 0), "replace f3; among active spare; among active spare f1 f3; bid active; among active spare f1 f3"),
    /** All of these together. */
    WHOLE(new GroupWorld.Bounds(3, 2, 3, 1, 1, 1), "");

    /** Name of the elections of three members, two of which may crash. */
    static final String ELECTIONS = "ELECTIONS";

    private final GroupWorld.Bounds bounds;
    private final String prelude;

    Worlds(GroupWorld.Bounds bounds, String prelude) {
        this.bounds = bounds;
        this.prelude = prelude;
    }

    GroupWorld open() {
        return open(true);
    }

    /** @param reduced see {@link GroupWorld} */
    GroupWorld open(boolean reduced) {
        GroupCast cast = GroupCast.of(bounds.changes() > 0, this == WHOLE, this == SLOW_STORE, this == RIVALS);
        return new GroupWorld(bounds, cast, prelude, reduced, node -> new GroupSubject(cast, node));
    }

    /** Returns the names of these models and of every {@link Resize} and {@link Loss}. */
    static List<String> names() {
        return Stream.<Enum<?>[]>of(values(), Resize.values(), Loss.values()).flatMap(Stream::of).map(Enum::name).toList();
    }

    static World open(String name, boolean reduced) {
        if (Stream.of(Loss.values()).anyMatch(loss -> loss.name().equals(name))) {
            return Loss.valueOf(name).open();
        }
        boolean isResize = Stream.of(Resize.values()).anyMatch(resize -> resize.name().equals(name));
        return isResize ? Resize.valueOf(name).open(reduced) : valueOf(name).open(reduced);
    }

    /** Searches it; to be called by name in a room of patched classes. Returns the sentence and, where an invariant broke, the story. */
    static String search(String name, long states, int depth, double seconds) {
        Search.Limits limits = new Search.Limits(states, depth, seconds);
        try {
            return name.equals(ELECTIONS) ? elections(limits) : Search.run(open(name, true), limits, line -> { }).story();
        } catch (Broken broken) {
            return "1 state, depth 0, BROKEN " + broken.getMessage() + " before the search began";
        }
    }

    /** On the one ring, and if that shows nothing on the other. */
    private static String elections(Search.Limits limits) {
        String story = "";
        for (int[] ring : Rings.of(3)) {
            if (!story.contains("BROKEN")) {
                story = Search.run(new ElectionWorld(new ElectionBounds(2, 3, 0, 0, true, 0, 3), ring), limits, line -> { }).story();
            }
        }
        return story;
    }
}
