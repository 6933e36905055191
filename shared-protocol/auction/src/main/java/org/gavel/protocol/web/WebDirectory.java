package org.gavel.protocol.web;

import java.util.Collection;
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
 * A client's copy of the guests, the web nodes' addresses, the pictures' IDs and the event's profile. It is immutable,
 * and a client returns the same object until something changes.
 */
public final class WebDirectory {
    /** The directory of an open cluster before anything was read. */
    public static final WebDirectory EMPTY = empty("");

    private final String joinCode;
    private final DirectoryPage.Position position;
    private final List<WebAddress> addresses;
    private final List<String> earlierUrls;
    private final EventProfile event;
    private final Map<Integer, WebGuest> byPaddle;
    private final Paddles paddles;
    private final Map<String, Map<String, String>> pictures = new HashMap<>();
    private final Set<String> pictureIds = new HashSet<>();

    /** Finds a guest's paddle. Directories share it while no guest arrives and no token changes. */
    private record Paddles(Map<Uid, Integer> byUid, Map<String, Integer> byTokenHash) {
        static Paddles of(Collection<WebGuest> guests) {
            Paddles paddles = new Paddles(new HashMap<>(), new HashMap<>());
            for (WebGuest guest : guests) {
                paddles.byUid.put(guest.uid(), guest.paddle());
                guest.tokenHashes().forEach(hash -> paddles.byTokenHash.put(hash, guest.paddle()));
            }
            return paddles;
        }
    }

    private WebDirectory(String joinCode, DirectoryPage latest, Map<Integer, WebGuest> byPaddle, Paddles paddles) {
        this.byPaddle = byPaddle;
        this.paddles = paddles;
        this.joinCode = joinCode;
        position = latest.next();
        addresses = latest.addresses().stream().sorted(WebAddress.ORDER).toList();
        earlierUrls = List.copyOf(latest.earlierUrls());
        event = latest.event();
    }

    /** Returns the directory before anything was read. The join code is empty in an open cluster. */
    public static WebDirectory empty(String joinCode) {
        return new WebDirectory(
                joinCode, DirectoryPage.unchanged(DirectoryPage.Position.START), Map.of(), Paddles.of(List.of()));
    }

    /** Returns the directory that results from the answer to a request with this directory's position. */
    public WebDirectory with(DirectoryPage page) {
        if (page.next().equals(position)) {
            return this;
        }
        boolean continues = page.next().isSameEpoch(position);
        Map<Integer, WebGuest> guests = new TreeMap<>();
        guests.putAll(continues ? byPaddle : Map.of());
        page.guests().forEach(guest -> guests.put(guest.paddle(), guest));
        Paddles index =
                continues && page.guests().stream().allMatch(this::isIndexed) ? paddles : Paddles.of(guests.values());
        WebDirectory next = new WebDirectory(joinCode, page, guests, index);
        if (continues) {
            pictures.forEach((subject, lots) -> next.pictures.put(subject, new LinkedHashMap<>(lots)));
        }
        for (LotPicture picture : page.pictures()) {
            next.pictures
                    .computeIfAbsent(picture.subject(), subject -> new LinkedHashMap<>())
                    .compute(picture.lot(), (lot, old) -> picture.isRemoved() ? null : picture.id());
        }
        next.pictures.values().forEach(lots -> next.pictureIds.addAll(lots.values()));
        return next;
    }

    private boolean isIndexed(WebGuest guest) {
        WebGuest known = byPaddle.get(guest.paddle());
        return known != null
                && known.uid().equals(guest.uid())
                && known.tokenHashes().equals(guest.tokenHashes());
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

    /** Returns the profile of a hosted event, or {@link EventProfile#NONE} in any other cluster. */
    public EventProfile event() {
        return event;
    }

    /** Returns true if a phone has opened a hosted event's page at an address that is still served. */
    public boolean isReachedByPhone() {
        return urls().contains(event.get(EventField.PHONE_URL));
    }

    /** Returns all guests in the order of their paddles. */
    public List<WebGuest> guests() {
        return List.copyOf(byPaddle.values());
    }

    public Optional<WebGuest> guest(Uid uid) {
        return Optional.ofNullable(paddles.byUid().get(uid)).map(byPaddle::get);
    }

    public Optional<WebGuest> guest(int paddle) {
        return Optional.ofNullable(byPaddle.get(paddle));
    }

    /** Returns the guest whom this token signs in. */
    public Optional<WebGuest> guestOfToken(String token) {
        return Optional.ofNullable(paddles.byTokenHash().get(Tokens.hash(token)))
                .map(byPaddle::get);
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
