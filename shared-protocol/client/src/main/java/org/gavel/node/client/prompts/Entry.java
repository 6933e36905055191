package org.gavel.node.client.prompts;

import org.gavel.protocol.money.AmountNotation;

/**
 * Something that the staff are about to record, together with the facts against which it is checked.
 *
 * <p>Every client assesses an entry before it sends it. If there is a doubt, the app and a terminal ask, and a script
 * fails unless it has {@code --yes}. No client records a doubtful entry with only a warning.
 */
public interface Entry {
    /** Returns the doubts about this entry, with amounts written in this notation. */
    Assessment assess(AmountNotation notation);
}
