/**
 * Presents elections and all other stories step by step. {@link org.gavel.desktop.screens.election.StoryPanel} plays a
 * script at a readable pace, and holds the picture of the cluster back to the step that is on show.
 */
package org.gavel.desktop.screens.election;
