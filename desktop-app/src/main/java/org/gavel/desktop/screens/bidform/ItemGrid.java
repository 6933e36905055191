package org.gavel.desktop.screens.bidform;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.text.Plurals;

/** Item cards in sections. The grid is one tab stop, and the arrow keys move the selection. */
public final class ItemGrid extends ScrollPane {
    private String noun;
    private final Consumer<String> onSelect;
    private final Map<ItemView.Section, SectionBox> sections = new EnumMap<>(ItemView.Section.class);
    private final Map<String, ItemCard> cards = new HashMap<>();
    private final Label nothing = Labels.wrapping("", "subtle");
    private final VBox content = new VBox(nothing);
    private String selected = "";

    /** A heading and its cards. */
    private static final class SectionBox extends VBox {
        private final Label summary = Labels.of("", "subtle", "small");
        private final CardRows rows = new CardRows();

        SectionBox(String name) {
            HBox heading = new HBox(Labels.untruncated(name, "strong", "small"), summary);
            heading.getStyleClass().add("line");
            getStyleClass().add("item-section");
            getChildren().addAll(heading, rows);
        }
    }

    /** @param noun what an item is called, such as "lot" */
    ItemGrid(String noun, Consumer<String> onSelect) {
        this.noun = noun;
        this.onSelect = onSelect;
        for (ItemView.Section section : ItemView.Section.values()) {
            String name = section.name().charAt(0) + section.name().substring(1).toLowerCase(Locale.ROOT);
            sections.put(section, new SectionBox(name));
        }
        content.getChildren().addAll(sections.values());
        content.getStyleClass().add("item-sections");
        getStyleClass().add("item-grid");
        setContent(content);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        setFocusTraversable(true);
        setMinSize(0, 0);
        addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
    }

    void setNoun(String other) {
        noun = other;
    }

    /** Returns the items in the order of their cards. */
    public List<ItemView> items() {
        return sections.values().stream()
                .flatMap(section -> section.rows.getChildren().stream())
                .map(card -> ((ItemCard) card).item())
                .toList();
    }

    /** @param hasAny whether there are items at all, before the search and the filter */
    void show(List<ItemView> items, String selectedKey, boolean hasAny) {
        nothing.setText(hasAny ? "Nothing matches the search or the filter." : "No " + noun + "s yet.");
        cards.keySet().retainAll(items.stream().map(ItemView::key).toList());
        items.forEach(item -> cards.computeIfAbsent(item.key(), this::card)
                .show(item, item.key().equals(selectedKey)));
        sections.forEach((section, box) -> fill(
                box,
                items.stream()
                        .filter(item -> item.clock().section() == section)
                        .sorted(Comparator.comparingLong(item -> item.clock().leftMs() < 0
                                ? Long.MAX_VALUE
                                : item.clock().leftMs()))
                        .toList()));
        Visibility.show(items.isEmpty(), nothing);
        ItemCard card = cards.get(selectedKey);
        if (card != null && !selectedKey.equals(selected)) {
            setAccessibleText(card.item().spoken());
            reveal(card);
        }
        selected = selectedKey;
    }

    private ItemCard card(String key) {
        ItemCard card = new ItemCard();
        card.setOnMousePressed(event -> {
            requestFocus();
            onSelect.accept(key);
        });
        return card;
    }

    private void fill(SectionBox box, List<ItemView> items) {
        List<ItemCard> wanted =
                items.stream().map(item -> cards.get(item.key())).toList();
        if (!box.rows.getChildren().equals(wanted)) {
            box.rows.getChildren().setAll(wanted);
        }
        long won = items.stream().filter(item -> item.badge() == Badge.WON).count();
        boolean timed = items.size() > 1 && items.get(0).clock().leftMs() >= 0;
        box.summary.setText(Plurals.count(items.size(), noun)
                + (timed ? ", ending soonest first" : "")
                + (won > 0 ? ", you won " + won : ""));
        Visibility.show(!items.isEmpty(), box);
    }

    private void onKey(KeyEvent event) {
        List<String> keys = items().stream().map(ItemView::key).toList();
        if (keys.isEmpty() || event.isShortcutDown() || event.isAltDown()) {
            return;
        }
        int at = keys.indexOf(selected);
        int next;
        switch (event.getCode()) {
            case LEFT -> next = at - 1;
            case RIGHT -> next = at + 1;
            case UP -> next = at < 0 ? 0 : at - stride(-1);
            case DOWN -> next = at < 0 ? 0 : at + stride(1);
            case HOME -> next = 0;
            case END -> next = keys.size();
            default -> {
                return;
            }
        }
        event.consume();
        onSelect.accept(keys.get(Math.max(0, Math.min(keys.size() - 1, next))));
    }

    /** Returns the distance to the card above or below, or to the nearest card of the adjacent section. */
    private int stride(int direction) {
        CardRows rows = (CardRows) cards.get(selected).getParent();
        int place = rows.getChildren().indexOf(cards.get(selected));
        return Math.min(
                rows.columns(), direction < 0 ? place + 1 : rows.getChildren().size() - place);
    }

    private void reveal(ItemCard card) {
        double hidden = content.getHeight() - getViewportBounds().getHeight();
        if (hidden > 0) {
            Bounds place = content.sceneToLocal(card.localToScene(card.getLayoutBounds()));
            double heading = card.getParent().getLayoutY();
            double lowest = place.getMaxY() - getViewportBounds().getHeight();
            setVvalue(
                    Math.max(0, Math.min(place.getMinY() - heading, Math.max(getVvalue() * hidden, lowest))) / hidden);
        }
    }
}
