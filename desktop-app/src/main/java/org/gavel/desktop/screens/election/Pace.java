package org.gavel.desktop.screens.election;

/** How fast the steps of an election follow each other. */
enum Pace {
    SLOW("Slow", 0.5),
    NORMAL("Normal", 1),
    FAST("Fast", 2.5);

    private final String label;
    private final double factor;

    Pace(String label, double factor) {
        this.label = label;
        this.factor = factor;
    }

    String label() {
        return label;
    }

    double factor() {
        return factor;
    }
}
