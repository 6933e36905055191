/** The page of a sale, which assembles its tabs, its menu and the projector's window. */
package org.gavel.desktop.screens.sale.page;
