package org.gavel.protocol.web;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.gavel.protocol.identity.Uid;

/**
 * A client's copy of the guests, the web nodes' addresses and the pictures' IDs. It is immutable, and a client returns
 * the same object until something changes.
 */
public final class WebDirectory {
    /** The directory of an open cluster before anything was read. */
    public static final WebDirectory EMPTY = empty("");

    private final String joinCode;
    private final DirectoryPage.Position position;
    private final List<WebAddress> addresses;
    private final List<String> earlierUrls;
    private final Map<Integer, WebGuest> byPaddle = new TreeMap<>();
    private final Map<Uid, WebGuest> byUid = new HashMap<>();
    private final Map<String, WebGuest> byTokenHash = new HashMap<>();
    private final Map<String, Map<String, String>> pictures = new HashMap<>();
    private final Set<String> pictureIds = new HashSet<>();

    private WebDirectory(
            String joinCode, DirectoryPage.Position position, List<WebAddress> addresses, List<String> earlierUrls) {
        this.joinCode = joinCode;
        this.position = position;
        this.addresses = addresses.stream().sorted(WebAddress.ORDER).toList();
        this.earlierUrls = List.copyOf(earlierUrls);
    }

    /** Returns the directory before anything was read. The join code is empty in an open cluster. */
    public static WebDirectory empty(String joinCode) {
        return new WebDirectory(joinCode, DirectoryPage.Position.START, List.of(), List.of());
    }

    /** Returns a directory with this content, for code that has no cluster to read one from. */
    public static WebDirectory of(
            String joinCode, List<WebGuest> guests, List<LotPicture> pictures, List<WebAddress> addresses) {
        DirectoryPage.Position first = new DirectoryPage.Position(1, 1, 1);
        return empty(joinCode).with(new DirectoryPage(first, false, guests, pictures, addresses, List.of()));
    }

    /** Returns the directory that results from the answer to a request with this directory's position. */
    public WebDirectory with(DirectoryPage page) {
        if (page.next().equals(position)) {
            return this;
        }
        WebDirectory next = new WebDirectory(joinCode, page.next(), page.addresses(), page.earlierUrls());
        if (page.next().isSameEpoch(position)) {
            next.byPaddle.putAll(byPaddle);
            pictures.forEach((subject, lots) -> next.pictures.put(subject, new LinkedHashMap<>(lots)));
        }
        page.guests().forEach(guest -> next.byPaddle.put(guest.paddle(), guest));
        for (LotPicture picture : page.pictures()) {
            next.pictures
                    .computeIfAbsent(picture.subject(), subject -> new LinkedHashMap<>())
                    .compute(picture.lot(), (lot, old) -> picture.isRemoved() ? null : picture.id());
        }
        next.index();
        return next;
    }

    private void index() {
        for (WebGuest guest : byPaddle.values()) {
            byUid.put(guest.uid(), guest);
            guest.tokenHashes().forEach(hash -> byTokenHash.put(hash, guest));
        }
        pictures.values().forEach(lots -> pictureIds.addAll(lots.values()));
    }

    public DirectoryPage.Position position() {
        return position;
    }

    /** Returns the cluster instance ID in hex. It changes when the cluster is bootstrapped again. */
    public String instance() {
        return HexFormat.of().toHexDigits(position.foundation());
    }

    /** Returns the code that guests need in a secured cluster, or an empty string in an open one. */
    public String joinCode() {
        return joinCode;
    }

    /** Returns all guests in the order of their paddles. */
    public List<WebGuest> guests() {
        return List.copyOf(byPaddle.values());
    }

    public Optional<WebGuest> guest(Uid uid) {
        return Optional.ofNullable(byUid.get(uid));
    }

    public Optional<WebGuest> guest(int paddle) {
        return Optional.ofNullable(byPaddle.get(paddle));
    }

    /** Returns the guest whom this token signs in. */
    public Optional<WebGuest> guestOfToken(String token) {
        return Optional.ofNullable(byTokenHash.get(Tokens.hash(token)));
    }

    /** Returns the addresses of the ring's web nodes, ordered by IP address and port, with loopback last. */
    public List<WebAddress> addresses() {
        return addresses;
    }

    /** Returns the URLs of {@link #addresses}. */
    public List<String> urls() {
        return addresses.stream().map(WebAddress::url).distinct().toList();
    }

    /** Returns the last few URLs that have stopped serving, latest first. A phone may keep its token under one. */
    public List<String> earlierUrls() {
        return earlierUrls;
    }

    /** Returns the picture IDs of a sale or an item by lot. A single auction has the pictures of its item. */
    public Map<String, String> pictures(String saleOrItemId) {
        return Collections.unmodifiableMap(pictures.getOrDefault(saleOrItemId, Map.of()));
    }

    /** Returns the IDs of all pictures that are in use. */
    public Set<String> pictureIds() {
        return Collections.unmodifiableSet(pictureIds);
    }
}
