package org.gavel.node.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/** Manages the guests who bid from phones, and what their page shows. */
public interface GuestApi extends Caller {
    /** Returns the guests, web addresses and picture IDs as any node knows them. It is cheap while nothing changes. */
    default CompletableFuture<WebDirectory> webDirectory() {
        return call(new HouseCall.ReadDirectory());
    }

    /** Returns the manager's web directory, which has the latest changes, such as a check-in at another web node. */
    default CompletableFuture<WebDirectory> currentWebDirectory() {
        return call(new HouseCall.ReadCurrentDirectory());
    }

    /** Gives a new guest the next paddle, or returns the guest who already has this token. */
    default CompletableFuture<WebGuest> checkIn(String name, String token) {
        return checkIn(name, token, GuestContact.NONE);
    }

    /** Checks a guest in like {@link #checkIn(String, String)}, and keeps the contact details for the staff. */
    default CompletableFuture<WebGuest> checkIn(String name, String token, GuestContact contact) {
        return call(new HouseCall.CheckIn(name, token, contact));
    }

    /** Closes or reopens check-in. Guests who have a paddle can still sign in. It needs a clerk. */
    default CompletableFuture<Void> setCheckInClosed(boolean closed) {
        return changeEvent(EventChange.SetField.checkInClosed(closed));
    }

    /**
     * Returns the guests' phone numbers and e-mail addresses. It needs a clerk, and one running node is enough. They
     * stay the same while {@link WebDirectory#position} does.
     */
    default CompletableFuture<GuestContacts> contacts() {
        return call(new HouseCall.ReadContacts());
    }

    /** Returns {@link #contacts}, or none if this client may not see them. */
    default CompletableFuture<GuestContacts> visibleContacts() {
        return contacts()
                .exceptionallyCompose(
                        failure -> failure instanceof RefusedException || failure.getCause() instanceof RefusedException
                                ? CompletableFuture.completedFuture(GuestContacts.NONE)
                                : CompletableFuture.failedFuture(failure));
    }

    /** Replaces the contact details of these paddles; {@link GuestContact#NONE} removes them. It needs a clerk. */
    default CompletableFuture<Void> setContacts(Map<Integer, GuestContact> byPaddle) {
        return call(new HouseCall.SetContacts(byPaddle));
    }

    /** Returns the code that signs a paddle in when it is typed, and makes one if there is none. It needs a clerk. */
    default CompletableFuture<ShortCode> shortCode(int paddle) {
        return call(new HouseCall.IssueShortCode(paddle, false));
    }

    /** Replaces a paddle's short code. Phones that are signed in stay so. It needs a clerk. */
    default CompletableFuture<ShortCode> renewShortCode(int paddle) {
        return call(new HouseCall.IssueShortCode(paddle, true));
    }

    /** Makes this token sign the paddle in, and returns its guest, or nothing if the short code is wrong. */
    default CompletableFuture<Optional<WebGuest>> signIn(int paddle, ShortCode code, String token) {
        return call(new HouseCall.SignInWithCode(paddle, code, token));
    }

    /** Adds a sign-in token for each paddle that stands for one bill. Earlier tokens stay valid. It needs a clerk. */
    default CompletableFuture<List<SignIn>> addTokens(List<Integer> paddles) {
        return call(new HouseCall.AddTokens(paddles));
    }

    /** Bars the holder of a paddle from bidding by phone, or lifts the bar. It needs a clerk. */
    default CompletableFuture<Void> block(int paddle, boolean blocked) {
        return call(new HouseCall.Block(paddle, blocked));
    }

    /** Revokes the tokens and the short code of a paddle, on phones and on printed cards. It needs a clerk. */
    default CompletableFuture<Void> signOut(int paddle) {
        return call(new HouseCall.SignOut(paddle));
    }

    /** Publishes the address at which a node serves phones, until it announces another or leaves the ring. */
    default CompletableFuture<Void> announceWebAddress(Uid node, String url) {
        return call(new HouseCall.AnnounceWebAddress(node, url));
    }

    /** Sets the picture IDs of these lots; an empty ID removes a picture. It needs a clerk or the seller. */
    default CompletableFuture<Void> setPictures(String saleOrItemId, Map<String, String> idsByLot) {
        return call(new HouseCall.SetPictures(saleOrItemId, idsByLot));
    }

    /** Changes the profile of a hosted event, which {@link WebDirectory#event} shows. It needs a clerk. */
    default CompletableFuture<Void> changeEvent(EventChange change) {
        return call(new HouseCall.ChangeEvent(change));
    }
}
