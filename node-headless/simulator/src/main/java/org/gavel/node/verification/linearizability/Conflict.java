package org.gavel.node.verification.linearizability;

import java.util.List;

/**
 * A set of answers that cannot all be correct.
 *
 * @param wrong the operation whose answer completes the conflict; a valid order exists for all earlier answers
 * @param against the operations that it contradicts; empty if it contradicts the rules or the earlier history as a
 *     whole
 * @param sentence the explanation, in auction terms
 */
record Conflict(Operation wrong, List<Operation> against, String sentence) {}
