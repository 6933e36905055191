/** The drawing of the ring, which the Cluster screen, the lessons and the exported notes share. */
package org.gavel.desktop.screens.ring;
