/** The window that shows a sale to the audience. {@code ProjectorView} decides what it shows, without controls. */
package org.gavel.desktop.screens.sale.projector;
