package org.gavel.desktop.screens.charts;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** Chooses round steps for the axes. */
final class Scale {
    private static final List<Long> TIME_STEPS_S = List.of(15L, 30L, 60L, 120L, 300L, 600L, 1_800L, 3_600L);
    private static final MathContext DIGITS = new MathContext(4);

    private Scale() {}

    /** Returns the smallest of 1, 2 and 5 times a power of ten that covers {@code max} in this many steps. */
    static double valueStep(double max, int steps) {
        double least = (max > 0 ? max : 1) / steps;
        double power = Math.pow(10, Math.floor(Math.log10(least)));
        return power * (least <= power ? 1 : least <= 2 * power ? 2 : least <= 5 * power ? 5 : 10);
    }

    /** Returns the shortest round time that covers the span in this many steps. */
    static long timeStepMs(long spanMs, int steps) {
        long leastS = (spanMs / 1_000 + steps - 1) / steps;
        long hourS = TIME_STEPS_S.get(TIME_STEPS_S.size() - 1);
        return 1_000
                * TIME_STEPS_S.stream()
                        .filter(step -> step >= leastS)
                        .findFirst()
                        .orElse((leastS + hourS - 1) / hourS * hourS);
    }

    /** Formats a value of an axis, with the same digits in every locale. */
    static String label(double value) {
        return value == 0
                ? "0"
                : new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString();
    }
}
