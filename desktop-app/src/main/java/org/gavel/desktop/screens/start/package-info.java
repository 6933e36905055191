/** The first screen, which lists the clusters in reach and offers the demo and the simulation. */
package org.gavel.desktop.screens.start;
