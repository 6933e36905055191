package org.gavel.protocol.wire;

/** A {@link Worded} enum to which another version may add constants. */
public interface WordedWithFallback extends Worded {
    /** Returns the constant that a word stands for if this version does not know it. All constants return the same. */
    WordedWithFallback fallback();
}
