/** What the app concludes from a view after a fault, such as a split network or a deposed leader. */
package org.gavel.desktop.model.faults;
