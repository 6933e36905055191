/**
 * Shortens the start of Gavel's JVMs, which is mostly the loading of classes. A
 * {@link org.gavel.node.runtime.cache.CachedCopy} of the jar stays in the user's cache folder, with the
 * {@link org.gavel.node.runtime.cache.ClassArchives} that earlier runs have made. The app,
 * {@link org.gavel.node.runtime.cache.CachedNodes} and {@link org.gavel.node.runtime.cache.CachedCommand} start their
 * processes from them.
 *
 * <p>The cache only saves time. Whatever goes wrong with it, the program runs without it and says nothing. A copy is
 * used only if its folders are private and its checksums are right, and a {@link org.gavel.node.runtime.cache.Receipt}
 * covers a second process that fails all the same.
 *
 * <p>The tests are {@code CachedCopyTest}, {@code WindowsIT}, {@code CachedStartIT} and the app's
 * {@code ClassArchivesIT}.
 */
package org.gavel.node.runtime.cache;
