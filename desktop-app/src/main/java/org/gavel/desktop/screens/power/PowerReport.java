package org.gavel.desktop.screens.power;

import java.util.List;

/**
 * The contents of the power card.
 *
 * @param stage how far the power cut has come
 * @param headline one short sentence or two
 * @param detail what the headline means
 * @param figures the most important comes last, because a narrow card drops the first ones
 */
record PowerReport(Stage stage, String headline, String detail, List<Figure> figures) {
    /** How far the power cut has come. */
    enum Stage {
        OFF,
        STARTING,
        ALL_KEPT,
        SOME_LOST
    }

    /** A large number with its caption. */
    record Figure(String value, String caption) {}
}
