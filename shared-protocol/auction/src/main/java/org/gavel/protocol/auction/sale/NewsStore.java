package org.gavel.protocol.auction.sale;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.auction.Holder;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.auction.sale.SaleNews.Item;
import org.gavel.protocol.identity.Uid;

/** Keeps the {@link SaleNews} within its limits. Nothing in it depends on the order of its maps. */
final class NewsStore {
    /** A page shows one item at a time, so nobody reads more. */
    static final int PER_GUEST_MAX = 100;
    /** These take about 150 kB of the sale's result. Beyond it, the older half is dropped. */
    static final int ITEMS_MAX = 10_000;

    private static final Set<NewsKind> LEAVING =
            Set.of(NewsKind.BID_TAKEN_BACK, NewsKind.MAXIMUM_TAKEN_BACK, NewsKind.BIDS_REMOVED);

    private final Map<Uid, List<Item>> byGuest = new HashMap<>();
    private final Set<Uid> changed = new HashSet<>();
    private Map<String, Holder> holders = Map.of();
    private long lastSerial;
    private boolean isSerialUsed;
    private int size;
    /** The result of {@link #snapshot}, or null after a change. */
    private SaleNews snapshot = SaleNews.NONE;

    /** Begins a command. */
    void begin() {
        changed.clear();
        isSerialUsed = false;
    }

    /** Adds an item. It replaces the news that the guest is outbid on this lot. */
    void add(Uid guest, String lot, NewsKind kind, long priceCents, int count, boolean isPartners, boolean isSeen) {
        lastSerial += isSerialUsed ? 0 : 1;
        isSerialUsed = true;
        List<Item> items = withoutOutbid(guest, lot);
        items.add(new Item(lastSerial, lot, kind, priceCents, count, isPartners, isSeen));
        put(guest, items.subList(Math.max(0, items.size() - PER_GUEST_MAX), items.size()));
    }

    /** Ends a command that was accepted. */
    void end() {
        if (size > ITEMS_MAX) {
            dropOlderHalf();
        }
    }

    /** Drops the news that a guest is outbid, because the guest has taken the lead. */
    void onLeading(Uid guest, String lot) {
        List<Item> items = withoutOutbid(guest, lot);
        if (items.size() < of(guest).size()) {
            put(guest, items);
        }
    }

    private List<Item> withoutOutbid(Uid guest, String lot) {
        List<Item> items = new ArrayList<>(of(guest));
        items.removeIf(item -> item.kind() == NewsKind.OUTBID && item.lot().equals(lot));
        return items;
    }

    private void put(Uid guest, List<Item> items) {
        size += items.size() - of(guest).size();
        if (items.isEmpty()) {
            byGuest.remove(guest);
        } else {
            byGuest.put(guest, List.copyOf(items));
        }
        changed.add(guest);
        snapshot = null;
    }

    private void dropOlderHalf() {
        long keptFrom = byGuest.values().stream()
                .flatMap(List::stream)
                .mapToLong(Item::serial)
                .sorted()
                .toArray()[size / 2];
        Map.copyOf(byGuest)
                .forEach((guest, items) -> put(
                        guest,
                        items.stream().filter(item -> item.serial() > keptFrom).toList()));
    }

    /** Returns the guests who have had news of their own about a lot, unless the last was that their bid is gone. */
    List<Uid> followers(String lot) {
        List<Uid> followers = new ArrayList<>();
        byGuest.forEach((guest, items) -> {
            for (int i = items.size() - 1; i >= 0; i--) {
                Item item = items.get(i);
                if (!item.isPartners() && item.lot().equals(lot)) {
                    if (!LEAVING.contains(item.kind()) || item.priceCents() > 0) {
                        followers.add(guest);
                    }
                    break;
                }
            }
        });
        return followers;
    }

    /** See {@link SaleNews#holders}. */
    Map<String, Holder> holders() {
        return holders;
    }

    void setHolders(Map<String, Holder> present) {
        holders = present;
        snapshot = null;
    }

    List<Item> of(Uid guest) {
        return byGuest.getOrDefault(guest, List.of());
    }

    /** Returns the guests whose items the last command has changed. */
    Set<Uid> changed() {
        return Collections.unmodifiableSet(changed);
    }

    SaleNews snapshot() {
        if (snapshot == null) {
            snapshot = new SaleNews(lastSerial, Collections.unmodifiableMap(new HashMap<>(byGuest)), holders);
        }
        return snapshot;
    }

    void restore(SaleNews news) {
        byGuest.clear();
        byGuest.putAll(news.byGuest());
        holders = news.holders();
        lastSerial = news.lastSerial();
        size = byGuest.values().stream().mapToInt(List::size).sum();
        snapshot = news;
    }
}
