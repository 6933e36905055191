package org.gavel.node.verification.mutation;

/**
 * The result of searching for a scenario that fails without a rule.
 *
 * @param seed the seed of the scenario that both results describe
 * @param tried the number of scenarios that were run both without and with the rule
 * @param broken the run without the rule; it shows no failure if none of the scenarios failed
 * @param sound the same scenario with every rule in place
 */
public record RuleFinding(long seed, int tried, ScenarioResult broken, ScenarioResult sound) {
    /** Describes the control experiment: the same scenarios with the rule in place. */
    public String control() {
        return "With the rule in place, nothing is lost or sold twice in "
                + (tried == 1 ? "the same scenario." : "the same " + tried + " scenarios.");
    }
}
