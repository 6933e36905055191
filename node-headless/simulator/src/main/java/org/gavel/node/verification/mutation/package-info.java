/**
 * Shows why each protocol rule is needed. It removes a rule in a simulation and finds a short scenario in which an
 * accepted bid is lost or an item is sold twice. The same scenario passes with the rule in place.
 *
 * <p>This is mutation testing (DeMillo, Lipton and Sayward, 1978), applied to the broken variants in section 7 of
 * docs/internals/protocol.md.
 *
 * <p>A {@link BrokenRule} is a {@link Patch} of the production code, which the subpackage {@code compiler} compiles at
 * build time. {@link PatchedClasses} loads a copy of Gavel with the patch. In that copy a {@code Scenario} runs, a
 * {@code FaultScript} injects faults, a {@code SafetyObserver} detects failures and a {@code ScenarioRecorder} records
 * them. {@link RuleSearch} tries up to {@code SEEDS_MAX} seeds. The mutation tests use the same patch format and
 * loader.
 *
 * <p>A real node can never run without a rule: no node code depends on this package, patched classes are not on the
 * class path, and their loader refuses the classes that use sockets and disks.
 *
 * <p>See {@code BrokenRulesTest}, {@code PatchedClassesTest} and {@code BreakRuleCommandTest}.
 */
package org.gavel.node.verification.mutation;
