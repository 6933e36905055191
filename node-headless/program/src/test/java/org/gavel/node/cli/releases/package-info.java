/**
 * Replays what scripts got from the last released jar against today's build. The recordings are in a folder named after
 * that release's commit, and {@link org.gavel.node.cli.releases.Step} describes their format.
 */
package org.gavel.node.cli.releases;
