package org.gavel.node;

/** Chooses the size of a test: small in {@code mvn verify}, and complete in {@code mvn verify -Prelease}. */
public final class TestProfile {
    private TestProfile() {}

    public static boolean isFull() {
        return Boolean.getBoolean("gavel.exhaustive");
    }

    /** Returns how many seeds, steps or datagrams a test runs in the current profile. */
    public static int size(int quick, int full) {
        return isFull() ? full : quick;
    }
}
