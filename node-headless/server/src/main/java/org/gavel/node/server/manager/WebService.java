package org.gavel.node.server.manager;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.KeptPaddles;
import org.gavel.node.server.state.event.WebChange;
import org.gavel.node.server.state.event.WebState;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Handles the requests that change the web directory. Any client may check a guest in or sign one in or out, only a
 * node's own key may announce its address, a seller may set pictures, and everything else needs a clerk. A handler
 * refuses a malformed request by throwing an {@link IllegalArgumentException}.
 */
public final class WebService {
    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final Answers answers;
    private final ClerkAccess access;

    WebService(NodeContext context, RingGroup<RingState> ring, Answers answers) {
        this.context = context;
        this.ring = ring;
        this.answers = answers;
        access = new ClerkAccess(context, ring);
    }

    /** Checks a guest in, or answers at once with the guest who has the token. */
    public void onCheckIn(NodeRef client, AuctionMessage.Request request) {
        String tokenHash = read(request, WebChange::tokenHash);
        ring.state()
                .event()
                .web()
                .guestOfToken(tokenHash)
                .ifPresentOrElse(
                        guest -> answers.give(
                                client,
                                request.requestId(),
                                ReplyCode.OK,
                                guest.toJson().toString()),
                        () -> checkIn(client, request, tokenHash));
    }

    private void checkIn(NodeRef client, AuctionMessage.Request request, String tokenHash) {
        String name = Names.parse(read(request, in -> in.text("name", Integer.MAX_VALUE)));
        if (Names.key(name).matches("(paddle ?)?[0-9]+")) {
            throw new IllegalArgumentException("this name would be mistaken for a paddle; give your own name");
        }
        if (isFounded(client, request, "guests can check in")) {
            GuestContact contact = read(request, GuestContact::within);
            propose(client, request, new WebChange.CheckIn(new Uid(context.randomId()), name, tokenHash, contact));
        }
    }

    /** Signs a phone in with a short code. A wrong code gets an empty answer, and leaves nothing in the log. */
    public void onSignIn(NodeRef client, AuctionMessage.Request request) {
        WebChange.CodeSignIn signIn = (WebChange.CodeSignIn) read(request, in -> WebChange.read(request.kind(), in));
        WebState web = ring.state().event().web();
        Optional<WebGuest> known = web.guestOfToken(signIn.tokenHash()).filter(it -> it.paddle() == signIn.paddle());
        if (known.isEmpty() && web.secrets().accepts(signIn.paddle(), signIn.code())) {
            propose(client, request, signIn);
        } else {
            answers.give(client, request.requestId(), ReplyCode.OK, guestAnswer(known));
        }
    }

    /**
     * Signs out any paddle for a clerk, and a token or its paddle for whoever has that token. An unknown token goes
     * through the log too, because a deposed manager may lack its check-in.
     */
    public void onSignOut(NodeRef client, AuctionMessage.Request request) {
        if (read(request, in -> in.has("paddle"))) {
            onChange(client, request);
        } else if (isFounded(client, request, "phones can sign out")) {
            propose(client, request, read(request, in -> WebChange.read("revoke-token", in)));
        }
    }

    /** Answers with the short code of a token's paddle, which gets the proposed one if it has none. */
    public void onOwnCode(NodeRef client, AuctionMessage.Request request) {
        WebChange.OwnCode own = (WebChange.OwnCode) read(request, in -> WebChange.read(request.kind(), in));
        if (ring.state().event().web().guestOfToken(own.tokenHash()).isPresent()
                && codeOf(own).isEmpty()) {
            propose(client, request, own);
        } else {
            answers.give(client, request.requestId(), ReplyCode.OK, codeAnswer(own));
        }
    }

    private Optional<ShortCode> codeOf(WebChange.OwnCode own) {
        WebState web = ring.state().event().web();
        return web.guestOfToken(own.tokenHash()).flatMap(guest -> web.secrets().code(guest.paddle()));
    }

    private String codeAnswer(WebChange.OwnCode own) {
        return Json.object("shortCode", codeOf(own).map(ShortCode::digits).orElse(null))
                .toString();
    }

    private static String guestAnswer(Optional<WebGuest> guest) {
        return guest.map(WebGuest::toJson).orElseGet(JsonObject::new).toString();
    }

    /** Publishes a member's address for the incarnation that is in the view. */
    public void onAnnounce(NodeRef client, AuctionMessage.Request request) {
        WebAddress address = read(request, WebAddress::fromJson);
        NodeRef node = ring.view().member(address.node()).map(Member::node).orElse(null);
        if (node == null) {
            answers.give(client, request.requestId(), ReplyCode.FORMING, "the web node has not joined the ring yet");
            return;
        }
        String nodeKey = context.isSelf(node) ? context.host().operators().ownKey() : access.keyOf(node);
        if (!nodeKey.equals(access.keyOf(client))) {
            throw new IllegalArgumentException("only a client with the key of " + node + " may announce its address");
        }
        propose(
                client,
                request,
                new WebChange.Announce(new WebAddress(node.uid(), node.incarnation(), address.url()), nodeKey));
    }

    /** Removes the address of the member that sends the request. */
    public void onWithdraw(NodeRef node, AuctionMessage.Request request) {
        if (!ring.view().contains(node.peer())) {
            throw new IllegalArgumentException("only a member of the ring can withdraw its address");
        }
        propose(node, request, new WebChange.Withdraw(node.uid()));
    }

    /** Changes tokens, short codes, contact details, a block, pictures or the event's profile. */
    public void onChange(NodeRef client, AuctionMessage.Request request) {
        if (answers.giveDecided(client, request.requestId())
                || !isFounded(client, request, "guests and pictures can be changed")) {
            return;
        }
        WebChange change = read(request, in -> WebChange.read(request.kind(), in));
        Optional<String> refusal = change instanceof WebChange.Pictures set
                ? pictureRefusal(client, request.client(), set.pictures())
                : access.refusal(
                        client,
                        request.client(),
                        change instanceof WebChange.OfEvent
                                ? "change the event"
                                : "change guests and give out sign-in codes");
        if (refusal.isPresent()) {
            answers.decide(
                    client,
                    request.requestId(),
                    ClusterCommand.Refuse.because(Answers.name(request.requestId()), refusal.get()));
        } else {
            propose(client, request, change);
        }
    }

    private Optional<String> pictureRefusal(NodeRef client, Uid author, List<LotPicture> pictures) {
        List<String> subjects =
                pictures.stream().map(LotPicture::subject).distinct().toList();
        for (String subject : subjects) {
            if (!exists(subject)) {
                return Optional.of(
                        "there is no sale or item '" + Item.shown(subject) + "'; 'list' shows the IDs of both");
            }
        }
        return subjects.stream().allMatch(subject -> isSeller(client, author, subject))
                ? Optional.empty()
                : access.refusal(client, author, "set the pictures of another seller");
    }

    /** The ring knows the items of a database only while they are on sale, so it accepts any ID for those. */
    private boolean exists(String subject) {
        RingState state = ring.state();
        return state.directory().auction(subject).isPresent()
                || state.items().item(subject).isPresent()
                || state.items().external().isUsed() && Item.isId(subject);
    }

    private boolean isSeller(NodeRef client, Uid author, String subject) {
        RingState state = ring.state();
        String key = access.keyOf(client);
        Optional<DirectoryEntry> auction = state.directory().auction(subject).or(() -> state.items()
                .item(subject)
                .flatMap(item -> state.directory().auction(item.auctionId())));
        boolean sells = auction.isPresent()
                && auction.get().assignment().seller().equals(author)
                && !state.access().people().isOwnedByOther(author, key);
        return sells || !key.isEmpty() && key.equals(state.items().ownerOf(subject));
    }

    /** Answers the client that waits for this command, if it changes the web directory. */
    void onApplied(RingCommand command, RingOutcome outcome) {
        if (!(command instanceof EventStateCommand.Web web)) {
            return;
        }
        if (!outcome.accepted()) {
            answers.onDecided(web.requestId(), ReplyCode.REFUSED, outcome.reason());
        } else if (web.change() instanceof WebChange.CheckIn checkIn) {
            ring.state()
                    .event()
                    .web()
                    .guestOfToken(checkIn.tokenHash())
                    .ifPresent(guest -> answers.onDecided(
                            web.requestId(), ReplyCode.OK, guest.toJson().toString()));
        } else if (web.change() instanceof WebChange.CodeSignIn signIn) {
            answers.onDecided(
                    web.requestId(),
                    ReplyCode.OK,
                    guestAnswer(ring.state().event().web().guestOfToken(signIn.tokenHash())));
        } else if (web.change() instanceof WebChange.OwnCode own) {
            answers.onDecided(web.requestId(), ReplyCode.OK, codeAnswer(own));
        } else {
            answers.onDecided(web.requestId(), ReplyCode.OK, "{}");
        }
    }

    /** Returns false, and tells the client so, while the ring may still be replaced by another. */
    private boolean isFounded(NodeRef client, AuctionMessage.Request request, String whatWaits) {
        if (!ring.state().founded()) {
            answers.give(client, request.requestId(), ReplyCode.FORMING, answers.whyForming(whatWaits));
        }
        return ring.state().founded();
    }

    private void propose(NodeRef client, AuctionMessage.Request request, WebChange change) {
        answers.decide(
                client,
                request.requestId(),
                new EventStateCommand.Web(Answers.name(request.requestId()), change, KeptPaddles.ENTERED));
    }

    static <T> T read(AuctionMessage.Request request, JsonFields.Reader<T> reader) {
        try {
            return reader.read(JsonFields.parse(request.argument().getBytes(StandardCharsets.UTF_8), "the request"));
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
