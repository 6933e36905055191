/**
 * Presents elections step by step. {@link org.gavel.desktop.screens.election.ElectionPanel} plays an election's script
 * at a readable pace, and holds the picture of the cluster back to the step that is on show.
 */
package org.gavel.desktop.screens.election;
