package org.gavel.node.catalogue.store;

import org.gavel.protocol.auction.ItemFault;
import org.gavel.protocol.text.PlainText;

/** A row of the items that cannot be auctioned, and what is wrong with it. */
public record InvalidRow(String id, ItemFault fault) {
    /** Returns the fault in one line, with the names of the columns. */
    public String reason() {
        return PlainText.line(ColumnNames.in(fault));
    }

    /** Returns the ID and the fault in one line. */
    public String summary() {
        return id + ": " + reason();
    }

    InvalidRow withoutReserve() {
        return new InvalidRow(id, fault.withoutReserve());
    }
}
