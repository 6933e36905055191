/** Formats amounts, searches items, and offers the sample items. */
package org.gavel.desktop.model.items;
