package org.gavel.node.server.state.event;

import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The web directory as part of the ring's state. Every change of a guest, a picture, the addresses or the event's
 * profile raises its version, so that a client can ask for what has changed since it last read.
 */
public final class WebState {
    private static final String REVOKED = "this token has been revoked; use a new one";

    private final GuestRegister guests;
    private final RevokedTokens revoked = new RevokedTokens();
    private final GuestSecrets secrets = new GuestSecrets(this::nextVersion);
    private final PictureRegister pictures = new PictureRegister(this::nextVersion);
    private final Map<PeerId, WebAddress> addresses = new LinkedHashMap<>();

    private final WebNodeKeys nodeKeys = new WebNodeKeys();
    private List<String> earlierUrls = List.of();
    private EventProfile event = EventProfile.NONE;
    private long version;

    /** Creates an empty directory, given the names in the ledger. */
    WebState(Map<Uid, String> givenNames) {
        guests = new GuestRegister(this::nextVersion, givenNames);
    }

    private long nextVersion() {
        return ++version;
    }

    public long version() {
        return version;
    }

    public boolean hasGuests() {
        return !guests.isEmpty();
    }

    /** Returns true if something would be lost with this ring. Web nodes announce their addresses to any ring. */
    boolean hasLastingData() {
        return hasGuests() || !secrets.isEmpty() || !pictures.isEmpty() || !event.equals(EventProfile.NONE);
    }

    public EventProfile event() {
        return event;
    }

    public GuestSecrets secrets() {
        return secrets;
    }

    public boolean hasAddress(PeerId node) {
        return addresses.containsKey(node);
    }

    /** Returns true if a member with this key has announced an address. */
    public boolean isWebNode(String key) {
        return nodeKeys.contains(key);
    }

    public Optional<WebGuest> guest(Uid uid) {
        return guests.guest(uid);
    }

    public Optional<WebGuest> guestOfToken(String tokenHash) {
        return guests.guestOfToken(tokenHash);
    }

    /** Applies a change, or returns the reason why it has no effect. */
    Optional<String> apply(WebChange change, EventPaddles paddles, RingView view) {
        if (change instanceof WebChange.CheckIn checkIn) {
            return checkIn(checkIn, paddles);
        } else if (change instanceof WebChange.SetContacts set) {
            return secrets.setContacts(set.contacts(), paddles);
        } else if (change instanceof WebChange.IssueCodes issue) {
            return issueCodes(issue, paddles);
        } else if (change instanceof WebChange.OwnCode own) {
            guestOfToken(own.tokenHash()).ifPresent(guest -> secrets.issue(guest.paddle(), own.code(), false));
            return Optional.empty();
        } else if (change instanceof WebChange.CodeSignIn signIn) {
            return signIn(signIn, paddles);
        } else if (change instanceof WebChange.AddTokens add) {
            return guests.addTokens(add.tokens(), paddles);
        } else if (change instanceof WebChange.Block block) {
            return guests.block(block.paddle(), block.blocked(), paddles);
        } else if (change instanceof WebChange.SignOut signOut) {
            secrets.revoke(signOut.paddle());
            return guests.signOut(signOut.paddle(), paddles);
        } else if (change instanceof WebChange.RevokeToken revocation) {
            guestOfToken(revocation.tokenHash())
                    .filter(guest -> revocation.wholePaddle())
                    .map(WebGuest::tokenHashes)
                    .orElse(List.of(revocation.tokenHash()))
                    .forEach(this::revoke);
            return Optional.empty();
        } else if (change instanceof WebChange.Pictures set) {
            return pictures.set(set.pictures());
        } else if (change instanceof WebChange.OfEvent ofEvent) {
            return changeEvent(ofEvent.change());
        } else if (change instanceof WebChange.Withdraw withdrawal) {
            dropAddresses(node -> node.uid().equals(withdrawal.node()));
            return Optional.empty();
        }
        return announce((WebChange.Announce) change, view);
    }

    /** A repeat changes nothing, even if check-in has closed since. */
    private Optional<String> checkIn(WebChange.CheckIn request, EventPaddles paddles) {
        if (guestOfToken(request.tokenHash()).isPresent()) {
            return Optional.empty();
        }
        if (revoked.contains(request.tokenHash())) {
            return Optional.of(REVOKED);
        }
        if (event.isCheckInClosed()) {
            return Optional.of("check-in is closed; ask at the desk for a paddle");
        }
        if (!secrets.hasRoomFor(request.contact())) {
            return Optional.of("the event cannot keep more contact details; ask at the desk for a paddle");
        }
        return guests.checkIn(request, paddles).or(() -> guest(request.uid())
                .filter(guest -> !request.contact().isEmpty())
                .flatMap(guest ->
                        secrets.setContacts(new GuestContacts(Map.of(guest.paddle(), request.contact())), paddles)));
    }

    private Optional<String> issueCodes(WebChange.IssueCodes issue, EventPaddles paddles) {
        new TreeMap<>(issue.codes()).forEach((paddle, code) -> {
            if (guests.register(paddle, paddles)) {
                secrets.issue(paddle, code, issue.replace());
            }
        });
        return Optional.empty();
    }

    private Optional<String> signIn(WebChange.CodeSignIn signIn, EventPaddles paddles) {
        if (revoked.contains(signIn.tokenHash())) {
            return Optional.of(REVOKED);
        }
        return secrets.accepts(signIn.paddle(), signIn.code())
                ? guests.addTokens(List.of(new WebChange.PaddleToken(signIn.paddle(), signIn.tokenHash())), paddles)
                : Optional.of("this short code has just been revoked; ask at the desk for the new one");
    }

    private void revoke(String tokenHash) {
        guests.revokeToken(tokenHash);
        if (revoked.add(tokenHash)) {
            nextVersion();
        }
    }

    private Optional<String> changeEvent(EventChange change) {
        try {
            event = event.with(change);
            nextVersion();
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    void retire(List<Uid> nodes) {
        event = event.withRetired(nodes);
        nextVersion();
    }

    private Optional<String> announce(WebChange.Announce change, RingView view) {
        WebAddress address = change.address();
        if (!view.contains(peer(address))) {
            return Optional.of("the node is not a member of the ring; announce its address once it has joined");
        }
        nodeKeys.add(change.nodeKey());
        List<WebAddress> before = List.copyOf(addresses.values());
        if (!address.equals(addresses.put(peer(address), address))) {
            onAddressesChanged(before);
        }
        return Optional.empty();
    }

    private static PeerId peer(WebAddress address) {
        return new PeerId(address.node(), address.incarnation());
    }

    /** Drops the addresses of the incarnations that have left the ring. */
    public void onView(RingView view) {
        dropAddresses(node -> !view.contains(node));
    }

    private void dropAddresses(Predicate<PeerId> ofNode) {
        List<WebAddress> before = List.copyOf(addresses.values());
        if (addresses.keySet().removeIf(ofNode)) {
            onAddressesChanged(before);
        }
    }

    /** Remembers the URLs that have stopped serving, which the web API lists. */
    private void onAddressesChanged(List<WebAddress> before) {
        List<String> serving = addresses.values().stream().map(WebAddress::url).toList();
        earlierUrls = Stream.concat(before.stream().map(WebAddress::url), earlierUrls.stream())
                .filter(url -> !serving.contains(url))
                .distinct()
                .limit(WebLimits.EARLIER_URLS_MAX)
                .toList();
        nextVersion();
    }

    void onNamesGiven(Map<Uid, String> names) {
        guests.onNamesGiven(names);
    }

    void onNameGiven(Uid guest, String name) {
        guests.onNameGiven(guest, name);
    }

    public void onNamesErased() {
        guests.onNamesErased();
        secrets.erase();
    }

    /** Returns the oldest changes that a client at this position lacks, given this node's view. */
    public DirectoryPage page(DirectoryPage.Position known, ViewId view) {
        DirectoryPage.Position latest = new DirectoryPage.Position(view.foundation(), view.epoch(), version);
        if (!latest.supersedes(known)) {
            return DirectoryPage.unchanged(known);
        }
        long after = latest.isSameEpoch(known) ? known.version() : 0;
        List<Versioned<WebGuest>> changedGuests = guests.changedAfter(after).toList();
        List<Versioned<LotPicture>> changedPictures =
                pictures.changedAfter(after).toList();
        long end = Stream.concat(changedGuests.stream(), changedPictures.stream())
                .mapToLong(Versioned::version)
                .sorted()
                .skip(WebLimits.PAGE_ENTRIES_MAX)
                .map(firstOfNextPage -> firstOfNextPage - 1)
                .findFirst()
                .orElse(version);
        return new DirectoryPage(
                new DirectoryPage.Position(view.foundation(), view.epoch(), end),
                end < version,
                upTo(changedGuests, end),
                upTo(changedPictures, end),
                List.copyOf(addresses.values()),
                earlierUrls,
                event);
    }

    private static <T> List<T> upTo(List<Versioned<T>> entries, long end) {
        return entries.stream()
                .filter(entry -> entry.version() <= end)
                .map(Versioned::value)
                .toList();
    }

    /** Returns the directory for a snapshot, or null if it has never changed. */
    JsonObject toJson() {
        return version == 0
                ? null
                : secrets.addTo(Json.object(
                        "version",
                        version,
                        "guests",
                        guests.toJson(),
                        "pictures",
                        pictures.toJson(),
                        "addresses",
                        Json.array(addresses.values(), WebAddress::toJson),
                        "nodeKeys",
                        nodeKeys.toJson(),
                        "earlierUrls",
                        earlierUrls.isEmpty() ? null : Json.array(earlierUrls, url -> url),
                        "event",
                        event.toJson(),
                        RevokedTokens.FIELD,
                        revoked.toJson()));
    }

    static WebState fromJson(JsonFields in, Map<Uid, String> givenNames) throws MalformedException {
        WebState restored = new WebState(givenNames);
        restored.version = in.numberOr("version", 0L);
        restored.guests.restore(in.objects("guests", EventPaddles.LAST));
        restored.revoked.restore(in);
        restored.secrets.restore(in);
        restored.pictures.restore(in.objects("pictures", WebLimits.PICTURES_MAX));
        for (WebAddress address : in.list("addresses", RingView.MEMBERS_MAX, WebAddress::fromJson)) {
            restored.addresses.put(peer(address), address);
        }
        restored.nodeKeys.restore(in);
        restored.earlierUrls = WebAddress.earlierUrls(in);
        restored.event = EventProfile.within(in);
        return restored;
    }
}
