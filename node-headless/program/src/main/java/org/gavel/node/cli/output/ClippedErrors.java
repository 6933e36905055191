package org.gavel.node.cli.output;

import org.gavel.node.text.Clipping;

/** Shortens error messages with {@link Clipping}. Results pass through unchanged. */
public record ClippedErrors(Lines lines) implements Lines {
    @Override
    public void out(String line) {
        lines.out(line);
    }

    @Override
    public void err(String sentence) {
        lines.err(Clipping.clip(sentence));
    }

    @Override
    public void makePrivate() {
        lines.makePrivate();
    }
}
