/**
 * Replays what scripts got from released jars against today's build. Each release has a folder of recordings, whose
 * format {@link org.gavel.node.cli.releases.Step} describes, and lists of its options and of its Java signatures.
 */
package org.gavel.node.cli.releases;
