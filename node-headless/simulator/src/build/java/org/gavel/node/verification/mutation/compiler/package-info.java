/**
 * Compiles mutation patches against the project's sources.
 *
 * <p>The build runs {@code BrokenRulesBuild} to compile the patches that {@code break-rule} offers, and the mutation
 * tests call {@code PatchCompiler} directly. No jar has this package.
 */
package org.gavel.node.verification.mutation.compiler;
