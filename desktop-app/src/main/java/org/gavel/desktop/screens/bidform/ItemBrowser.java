package org.gavel.desktop.screens.bidform;

import atlantafx.base.controls.CustomTextField;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.KeyNames;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.SearchPrompt;
import org.gavel.desktop.ui.Visibility;

/** A search field and filters above a list of items. A short list appears as cards unless the user prefers a table. */
public final class ItemBrowser extends VBox {
    /** A longer list is quicker to scan and to draw as a table. */
    public static final int CARDS_MAX = 24;

    /** The filters move to a row of their own if the search field would be narrower than this. */
    private static final double SEARCH_EM_MIN = 11;

    private final Map<ItemFilter, ToggleButton> buttons = new EnumMap<>(ItemFilter.class);
    private final ItemGrid grid;
    private final ListingTable table;
    private final Runnable changed;

    @FXML
    private HBox bar;

    @FXML
    private CustomTextField search;

    @FXML
    private FlowPane filters;

    @FXML
    private ToggleButton asTable;

    @FXML
    private StackPane area;

    private ItemFilter filter = ItemFilter.ALL;

    /**
     * @param noun what an item is called, such as "lot"
     * @param onSelect receives the key of the card that the user selects
     * @param changed called when the search, the filter or the layout has changed
     */
    public ItemBrowser(String noun, ListingTable table, Consumer<String> onSelect, Runnable changed) {
        Fxml.loadInto(this, "item-browser.fxml");
        this.table = table;
        this.changed = changed;
        grid = new ItemGrid(noun, onSelect);
        grid.setId(noun + "-cards");
        asTable.setId(noun + "-table-toggle");
        asTable.setOnAction(event -> changed.run());
        setNoun(noun);
        search.setTooltip(new Tooltip(KeyNames.in("Search (Ctrl+F)")));
        search.textProperty().addListener((property, was, now) -> changed.run());
        for (ItemFilter choice : ItemFilter.values()) {
            ToggleButton button = new ToggleButton(choice.label(), Labels.untruncated("", "subtle"));
            button.setContentDisplay(ContentDisplay.RIGHT);
            button.setMinWidth(USE_PREF_SIZE);
            button.setOnAction(event -> filter(choice));
            buttons.put(choice, button);
        }
        filters.getChildren().setAll(buttons.values());
        buttons.get(filter).setSelected(true);
        area.getChildren().setAll(grid);
        widthProperty().addListener((property, was, now) -> placeFilters());
    }

    /** Sets what an item is called on the screen. */
    public void setNoun(String noun) {
        grid.setNoun(noun);
        SearchPrompt.set(search, "Search " + noun + "s");
    }

    private void placeFilters() {
        filters.setPrefWrapLength(buttons.values().stream()
                .filter(Node::isManaged)
                .mapToDouble(button -> Math.ceil(button.prefWidth(-1)) + filters.getHgap())
                .sum());
        double others = bar.getChildren().stream()
                .filter(part -> part != search && part != filters && part.isManaged())
                .mapToDouble(part -> part.prefWidth(-1) + bar.getSpacing())
                .sum();
        boolean fits = getWidth() - others - filters.prefWidth(-1)
                >= SEARCH_EM_MIN * search.getFont().getSize();
        if (fits != (filters.getParent() == bar)) {
            filters.setMinWidth(fits ? USE_PREF_SIZE : 0);
            (fits ? bar : this).getChildren().add(1, filters);
        }
    }

    /** Adds a control at the end of the search bar. */
    public void addAction(Node control) {
        bar.getChildren().add(control);
    }

    public TextField search() {
        return search;
    }

    /** Selects a filter. */
    public void filter(ItemFilter choice) {
        filter = choice;
        buttons.forEach((each, button) -> button.setSelected(each.equals(choice)));
        changed.run();
    }

    /** Returns the items that the filter and the search let through. */
    public List<ItemView> matching(List<ItemView> all) {
        List<String> words =
                List.of(search.getText().strip().toLowerCase(Locale.ROOT).split("\\s+"));
        return all.stream().filter(filter).filter(item -> item.hasAll(words)).toList();
    }

    /** Shows the matching items as cards or in the table. A filter that would change nothing is hidden. */
    public void show(List<ItemView> all, String selectedKey) {
        int total = all.size();
        buttons.forEach((each, button) -> {
            long count = all.stream().filter(each).count();
            ((Label) button.getGraphic()).setText(Long.toString(count));
            button.setAccessibleText(button.getText() + ", " + count);
            Visibility.show(each == ItemFilter.ALL || button.isSelected() || count > 0 && count < total, button);
        });
        Visibility.show(total <= CARDS_MAX, asTable);
        placeFilters();
        Node wanted = total <= CARDS_MAX && !asTable.isSelected() ? grid : table;
        if (wanted != list()) {
            boolean focused = list().isFocusWithin();
            area.getChildren().setAll(wanted);
            if (focused) {
                wanted.requestFocus();
            }
        }
        if (wanted == grid) {
            grid.show(matching(all), selectedKey, total > 0);
        } else {
            table.show(matching(all), selectedKey);
        }
    }

    /** Returns the container of the cards or the table, for key and mouse handlers. */
    public Node area() {
        return area;
    }

    /** Returns the cards or the table, whichever is shown. */
    public Node list() {
        return area.getChildren().get(0);
    }
}
