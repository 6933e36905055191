/** Shows a paused simulation on the Cluster screen: the last step, and the datagrams in flight. */
package org.gavel.desktop.screens.steps;
