/**
 * Starts Gavel's JVMs. {@link org.gavel.node.runtime.launcher.JvmLauncher} builds the command line of each new process,
 * and {@link org.gavel.node.runtime.launcher.JvmFlags} has the options of each kind of process.
 *
 * <p>{@link org.gavel.node.runtime.launcher.ProgramInMemory} reads the jar once at start-up, so that a new version can
 * be copied over the file at any time. A jar with 65,535 entries or more, or of 2 GB or more, runs from its file, and
 * so do commands that end in a moment, such as {@code status}, and processes that start from the cache.
 *
 * <p>The tests are {@code JvmLauncherTest}, {@code ProgramInMemoryTest} and {@code JarOverwrittenIT}.
 */
package org.gavel.node.runtime.launcher;
