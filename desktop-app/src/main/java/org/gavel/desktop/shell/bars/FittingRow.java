package org.gavel.desktop.shell.bars;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import org.gavel.desktop.ui.Visibility;

/**
 * A row that leaves out optional parts when it is too narrow, rather than cutting off words. A part's padding must
 * include the gap beside it, and one optional part must not contain another.
 */
public final class FittingRow extends HBox {
    private List<Node> optional = List.of();

    /** Creates an empty row. */
    public FittingRow() {
        setMinWidth(0);
    }

    /** Sets the parts that may be left out, the most important one first. They may be nested in the row's children. */
    void setOptional(List<Node> parts) {
        optional = List.copyOf(parts);
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        double free = getWidth() - computePrefWidth(-1);
        for (Node part : optional) {
            free += part.isManaged() ? width(part) : 0;
        }
        for (Node part : optional) {
            boolean fits = width(part) <= free;
            free -= fits ? width(part) : 0;
            Visibility.show(fits, part);
        }
        super.layoutChildren();
    }

    private double width(Node part) {
        return snapSizeX(part.prefWidth(-1));
    }
}
