package org.gavel.desktop.ui;

import java.nio.file.Path;
import java.util.List;
import org.gavel.desktop.model.event.SaleSummary;

/** What the Sales screen does for the other parts of an event's workspace. */
public interface SaleControls {
    List<SaleSummary> sales();

    /** Opens the form for a new sale. */
    void add();

    /** Opens the form for a new sale with this lot list. */
    void add(Path list);

    void showLots(String saleId);

    void showClerk(String saleId);

    /** Takes the next step of a sale. It asks before it starts or ends one. */
    void take(SaleStep step, String saleId);

    /** Asks when a silent sale is to close. */
    void setClosingTime(String saleId);

    /** Publishes a sale's pictures, from one folder or from picture files that lie in the same folder. */
    void addPictures(String saleId, List<Path> paths);

    /** Opens or closes the projector view, for the sale that matters most now. */
    void toggleProjector();
}
