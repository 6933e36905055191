package org.gavel.node.verification.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.requests.WebCalls;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebGuest;

/** Makes the calls of one client that concern check-in, contact details and short codes, and tells the observers. */
public final class SimulatedReception {
    private final World world;
    private final SimulatedClient client;
    private final WebCalls web;
    private final List<ReceptionObserver> observers;

    public SimulatedReception(World world, SimulatedClient client) {
        web = client.client().web();
        this.world = world;
        this.client = client;
        observers = world.observers().stream()
                .filter(ReceptionObserver.class::isInstance)
                .map(ReceptionObserver.class::cast)
                .toList();
    }

    /** Returns true if the ring has refused a request, which therefore has no effect. */
    public static boolean isRefusal(Throwable failure) {
        return failure instanceof RefusedException || failure != null && failure.getCause() instanceof RefusedException;
    }

    public boolean isAlive() {
        return client.host().isAlive();
    }

    public CompletableFuture<Void> setCheckInClosed(boolean closed) {
        observers.forEach(one -> one.onCheckInChangeAsked(closed));
        return web.changeEvent(EventChange.SetField.checkInClosed(closed)).whenComplete((nothing, failure) -> {
            if (failure == null || isRefusal(failure)) {
                observers.forEach(one -> one.onCheckInChangeAnswered(closed, failure == null));
            }
        });
    }

    /** @param isRepeat true if the token is known to have been admitted */
    public CompletableFuture<WebGuest> checkIn(String name, String token, GuestContact contact, boolean isRepeat) {
        observers.forEach(one -> one.onCheckInAsked(token, contact));
        return web.checkIn(name, token, contact).whenComplete((guest, failure) -> {
            if (failure == null) {
                world.observers().forEach(one -> one.onCheckIn(token, guest));
            } else if (isRepeat && isRefusal(failure)) {
                observers.forEach(one -> one.onRepeatRefused(token));
            }
        });
    }

    public CompletableFuture<Void> setContact(int paddle, GuestContact contact) {
        observers.forEach(one -> one.onContactAsked(paddle, contact));
        return web.setContacts(Map.of(paddle, contact));
    }

    public CompletableFuture<Void> readContacts() {
        return web.contacts().thenAccept(contacts -> observers.forEach(one -> one.onContacts(contacts)));
    }

    public CompletableFuture<Optional<ShortCode>> ownShortCode(int paddle, String token, ShortCode proposed) {
        return web.ownShortCode(token, proposed).thenApply(code -> {
            code.ifPresent(shown -> observers.forEach(one -> one.onShortCode(paddle, shown)));
            return code;
        });
    }

    public CompletableFuture<Void> renewShortCode(int paddle, Supplier<String> newToken) {
        List<Runnable> whenDone =
                observers.stream().map(one -> one.onRenewalAsked(paddle)).toList();
        return web.shortCode(paddle, true, newToken).thenAccept(code -> {
            whenDone.forEach(Runnable::run);
            observers.forEach(one -> one.onShortCode(paddle, code));
        });
    }

    /** Returns whether the code has signed the phone in. */
    public CompletableFuture<Boolean> signIn(int paddle, ShortCode code, String newToken) {
        List<Consumer<WebGuest>> whenSignedIn =
                observers.stream().map(one -> one.onSignInAsked(paddle, code)).toList();
        return web.signIn(paddle, code, newToken).thenApply(guest -> {
            guest.ifPresent(known -> whenSignedIn.forEach(one -> one.accept(known)));
            return guest.isPresent();
        });
    }
}
