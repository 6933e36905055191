package org.gavel.node.server.state.event;

import com.google.gson.JsonArray;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Holds the guests who may bid from phones. It stores the name that a guest gave at check-in, and shows the name from
 * the ledger instead if there is one. A change returns the reason for its refusal, and then has no effect.
 */
final class GuestRegister {
    private final LongSupplier nextVersion;
    private final Map<Uid, Versioned<WebGuest>> guests = new LinkedHashMap<>();
    private final Map<String, Uid> byTokenHash = new HashMap<>();
    private final Map<Uid, String> givenNames;

    GuestRegister(LongSupplier nextVersion, Map<Uid, String> givenNames) {
        this.nextVersion = nextVersion;
        this.givenNames = new HashMap<>(givenNames);
    }

    boolean isEmpty() {
        return guests.isEmpty();
    }

    Optional<WebGuest> guest(Uid uid) {
        return stored(uid).map(this::shown);
    }

    Optional<WebGuest> guestOfToken(String tokenHash) {
        return Optional.ofNullable(byTokenHash.get(tokenHash)).flatMap(this::guest);
    }

    Stream<Versioned<WebGuest>> changedAfter(long version) {
        return guests.values().stream()
                .filter(entry -> entry.version() > version)
                .map(entry -> new Versioned<>(shown(entry.value()), entry.version()));
    }

    Optional<String> checkIn(WebChange.CheckIn request, EventPaddles paddles) {
        if (byTokenHash.containsKey(request.tokenHash())) {
            return Optional.empty();
        }
        if (guests.size() >= WebLimits.GUESTS_MAX) {
            return Optional.of("the event is full with " + WebLimits.GUESTS_MAX + " guests; ask a clerk for a paddle");
        }
        Uid uid = request.uid();
        if (uid.isNobody() || Participant.isInTheRoom(uid) || paddles.of(uid).isPresent()) {
            return Optional.of("the ID that was drawn for the guest is taken; check in again");
        }
        Optional<String> refusal = paddles.allot(uid);
        paddles.of(uid)
                .ifPresent(
                        paddle -> put(new WebGuest(uid, paddle, request.name(), false, List.of(request.tokenHash()))));
        return refusal;
    }

    Optional<String> addTokens(List<WebChange.PaddleToken> tokens, EventPaddles paddles) {
        Map<Uid, WebGuest> changed = new LinkedHashMap<>();
        Map<String, Uid> added = new HashMap<>();
        for (WebChange.PaddleToken token : tokens) {
            WebGuest holder = holder(token.paddle(), paddles).orElse(null);
            if (holder == null) {
                continue;
            }
            Uid owner = byTokenHash.getOrDefault(token.tokenHash(), added.get(token.tokenHash()));
            if (owner == null) {
                List<String> hashes = new ArrayList<>(
                        changed.getOrDefault(holder.uid(), holder).tokenHashes());
                hashes.add(token.tokenHash());
                changed.put(holder.uid(), holder.withTokenHashes(hashes));
                added.put(token.tokenHash(), holder.uid());
            } else if (!owner.equals(holder.uid())) {
                return Optional.of("the token for paddle " + token.paddle() + " is another paddle's; use a new one");
            }
        }
        Optional<String> refusal = changed.values().stream()
                .filter(guest -> guest.tokenHashes().size() > WebLimits.TOKENS_PER_GUEST_MAX)
                .findFirst()
                .map(guest -> "paddle " + guest.paddle() + " already has " + WebLimits.TOKENS_PER_GUEST_MAX
                        + " sign-in codes; use one of them, or sign the paddle out to revoke them all");
        if (refusal.isEmpty() && byTokenHash.size() + added.size() > WebLimits.TOKENS_MAX) {
            return Optional.of("an event has at most " + WebLimits.TOKENS_MAX
                    + " sign-in codes; use the cards that were printed, or sign some paddles out");
        }
        if (refusal.isEmpty()) {
            changed.values().forEach(this::put);
        }
        return refusal;
    }

    /** Registers the holder of a paddle without a token. It returns false if the paddle has no holder. */
    boolean register(int paddle, EventPaddles paddles) {
        Optional<WebGuest> holder = holder(paddle, paddles);
        holder.filter(guest -> !guests.containsKey(guest.uid())).ifPresent(this::put);
        return holder.isPresent();
    }

    Optional<String> block(int paddle, boolean blocked, EventPaddles paddles) {
        Optional<WebGuest> holder = holder(paddle, paddles);
        holder.filter(guest -> guest.blocked() != blocked).ifPresent(guest -> put(guest.withBlocked(blocked)));
        return holder.isPresent() ? Optional.empty() : unknown(paddle);
    }

    Optional<String> signOut(int paddle, EventPaddles paddles) {
        Optional<WebGuest> holder = holder(paddle, paddles);
        holder.filter(guest -> !guest.tokenHashes().isEmpty()).ifPresent(this::revokeTokens);
        return holder.isPresent() ? Optional.empty() : unknown(paddle);
    }

    /** Takes one token from its guest, if it has one. */
    void revokeToken(String tokenHash) {
        Optional.ofNullable(byTokenHash.remove(tokenHash)).flatMap(this::stored).ifPresent(guest -> {
            List<String> others = new ArrayList<>(guest.tokenHashes());
            others.remove(tokenHash);
            put(guest.withTokenHashes(others));
        });
    }

    static Optional<String> unknown(int paddle) {
        return Optional.of("no guest has checked in with paddle " + paddle + "; look it up in the list of guests");
    }

    /** Revokes all tokens, and marks every guest as changed, so that clients replace the names that they hold. */
    void onNamesErased() {
        List.copyOf(guests.values()).forEach(entry -> revokeTokens(entry.value()));
    }

    /** Takes the ledger's names, and marks the guests whose name has changed. */
    void onNamesGiven(Map<Uid, String> names) {
        List<WebGuest> renamed = guests.values().stream()
                .map(Versioned::value)
                .filter(guest -> !Objects.equals(names.get(guest.uid()), givenNames.get(guest.uid())))
                .toList();
        givenNames.clear();
        givenNames.putAll(names);
        renamed.forEach(this::put);
    }

    void onNameGiven(Uid guest, String name) {
        if (!name.equals(givenNames.put(guest, name))) {
            stored(guest).ifPresent(this::put);
        }
    }

    private void revokeTokens(WebGuest guest) {
        guest.tokenHashes().forEach(byTokenHash::remove);
        put(guest.withTokenHashes(List.of()));
    }

    /** Returns the stored guest with this paddle, or a new one if the paddle has a holder who is not stored yet. */
    private Optional<WebGuest> holder(int paddle, EventPaddles paddles) {
        return paddles.holder(paddle)
                .map(uid -> stored(uid).orElseGet(() -> new WebGuest(uid, paddle, "", false, List.of())));
    }

    private Optional<WebGuest> stored(Uid uid) {
        return Optional.ofNullable(guests.get(uid)).map(Versioned::value);
    }

    private WebGuest shown(WebGuest guest) {
        return guest.withName(givenNames.getOrDefault(guest.uid(), guest.name()));
    }

    private void put(WebGuest guest) {
        put(guest, nextVersion.getAsLong());
    }

    private void put(WebGuest guest, long version) {
        guests.put(guest.uid(), new Versioned<>(guest, version));
        guest.tokenHashes().forEach(hash -> byTokenHash.put(hash, guest.uid()));
    }

    JsonArray toJson() {
        return Json.array(guests.values(), entry -> Json.add(entry.value().toJson(), "version", entry.version()));
    }

    /** Adds the guests that {@link #toJson} wrote. */
    void restore(List<JsonFields> entries) throws MalformedException {
        for (JsonFields entry : entries) {
            put(WebGuest.fromJson(entry), entry.number("version"));
        }
    }
}
