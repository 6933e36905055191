package org.gavel.desktop.screens.cluster;

import java.util.List;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Visibility;

/** Chooses the auction beside the ring. It is hidden while there is nothing to choose. */
final class AuctionChooser extends MenuButton {
    /** An auction in the menu. */
    private record Choice(String auctionId, String title) {}

    private final Desk desk;
    private final Runnable onChosen;
    private List<Choice> choices = List.of();

    AuctionChooser(Desk desk, Runnable onChosen) {
        this.onChosen = onChosen;
        this.desk = desk;
        setId(ClusterIds.AUCTION_CHOOSER);
        setMaxWidth(Double.MAX_VALUE);
        setMnemonicParsing(false);
        setAccessibleHelp("Chooses the auction beside the ring, and shows its nodes");
        Visibility.show(false, this);
    }

    /** Lists the running auctions, and the one on show even if it has ended. */
    void show(List<BoardLine> board, String shownId) {
        List<Choice> wanted = board.stream()
                .filter(line -> line.auctionId().equals(shownId) || !line.ends().equals("ended"))
                .map(line -> new Choice(line.auctionId(), line.title()))
                .toList();
        if (!wanted.equals(choices)) {
            choices = wanted;
            getItems().setAll(wanted.stream().map(this::item).toList());
        }
        int position = 0;
        for (int i = 0; i < choices.size(); i++) {
            boolean onShow = choices.get(i).auctionId().equals(shownId);
            ((RadioMenuItem) getItems().get(i)).setSelected(onShow);
            position = onShow ? i + 1 : position;
        }
        setText(position == 0 ? "Choose an auction" : "Auction " + position + " of " + choices.size());
        Visibility.show(choices.size() > 1, this);
    }

    private MenuItem item(Choice choice) {
        RadioMenuItem item = new RadioMenuItem(choice.title() + " (" + choice.auctionId() + ")");
        item.setMnemonicParsing(false);
        item.setOnAction(event -> {
            desk.selectedAuction().set(choice.auctionId());
            onChosen.run();
        });
        return item;
    }
}
