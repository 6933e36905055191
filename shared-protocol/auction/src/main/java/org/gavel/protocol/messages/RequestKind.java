package org.gavel.protocol.messages;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Uid;

/**
 * The kinds of {@link AuctionMessage.Request}, and how clients, links and nodes treat each (protocol.md section 8). A
 * kind without traits is a change, which the manager carries out if it has a quorum.
 */
public enum RequestKind {
    LIST("list", Trait.QUERY, Trait.POLLED_BY_APPS),
    STATUS("status", Trait.QUERY, Trait.POLLED_BY_APPS),
    AUCTIONS("auctions", Trait.QUERY, Trait.POLLED_BY_WEB_NODES),
    START("start"),
    FORGET("forget", Trait.SIGNED),
    RELEASE("release", Trait.SIGNED),
    RECOVER("recover", Trait.SIGNED),
    NAME("name"),
    MOVE_NAME("move-name", Trait.SIGNED),
    LEDGER("ledger", Trait.QUERY, Trait.POLLED_BY_WEB_NODES),
    RECORD("record"),
    DESK("desk"),
    RESERVE("reserve"),
    PADDLE("paddle", Trait.HARMLESS),
    ERASE_NAMES("erase-names", Trait.SIGNED),
    ITEM_ADD("item-add"),
    ITEM_EDIT("item-edit"),
    ITEM_REMOVE("item-remove"),
    ITEM_IMPORT("item-import"),
    CHECK_IN("check-in"),
    ADD_TOKENS("add-tokens"),
    BLOCK("block"),
    SIGN_OUT("sign-out"),
    SIGN_IN("sign-in"),
    OWN_CODE("own-code"),
    ISSUE_CODES("issue-codes"),
    SHORT_CODES("short-codes", Trait.QUERY),
    SET_CONTACTS("set-contacts"),
    CONTACTS("contacts", Trait.QUERY),
    PICTURES("pictures"),
    EVENT("event"),
    WEB_ADDRESS("web-address"),
    /** Comes from a node, not from a client. */
    NO_WEB_ADDRESS("no-web-address"),
    /** Asks for the changes of the web directory. Other nodes than the manager answer if the client allows that. */
    WEB("web", Trait.QUERY, Trait.EVERY_NODE, Trait.POLLED_BY_WEB_NODES),
    /** Asks a node which erasure it has completed on its own disk. */
    ERASED("erased", Trait.QUERY, Trait.EVERY_NODE),
    /** Asks for the nodes that have left the ring with its data. */
    FORMER_MEMBERS("former-members", Trait.QUERY),
    /** Asks a node for the committed state of its replica of an auction. */
    REPLICA("replica", Trait.QUERY, Trait.EVERY_NODE),
    /** Asks a node which of its auctions have lost their quorum, and what it has of them. */
    SURVIVOR("survivor", Trait.QUERY, Trait.EVERY_NODE),
    /** Asks the leader of a group for its state. */
    BACKUP("backup", Trait.QUERY, Trait.EVERY_NODE),
    /** Asks the ring for a history, or for the nodes that have it. */
    HISTORY("history", Trait.QUERY, Trait.POLLED_BY_WEB_NODES),
    /** Asks one of those nodes. */
    REPLICA_HISTORY("replica-history", Trait.QUERY, Trait.EVERY_NODE),
    LATE_BID("late-bid"),
    /** Asks a node what a stretch of one of its logs holds. */
    LOG_PAGE("log-page", Trait.QUERY, Trait.EVERY_NODE),
    /** Asks a node of a hosted event about its own copy. Like the next two, it needs no ring, and labs refuse it. */
    CENSUS("census"),
    /** Asks a node of a hosted event to continue the event without a majority. */
    CONTINUE("continue"),
    /** Comes from that node, and asks another one for its copy. */
    HANDOVER("handover"),
    /** Stands for every kind that this version does not know. */
    UNKNOWN("");

    private enum Trait {
        QUERY,
        HARMLESS,
        EVERY_NODE,
        SIGNED,
        POLLED_BY_APPS,
        POLLED_BY_WEB_NODES
    }

    private static final Map<String, RequestKind> BY_WIRE_NAME =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(RequestKind::wireName, kind -> kind));

    private final String wireName;
    private final Set<Trait> traits;

    RequestKind(String wireName, Trait... traits) {
        this.wireName = wireName;
        this.traits = Set.of(traits);
    }

    /** Returns the kind of a request, which is {@link #UNKNOWN} if this version does not know its name. */
    public static RequestKind of(AuctionMessage.Request request) {
        return BY_WIRE_NAME.getOrDefault(request.kind(), UNKNOWN);
    }

    /** Returns a request of this kind, whose argument is JSON. */
    public AuctionMessage.Request request(long requestId, Uid client, String argument) {
        return new AuctionMessage.Request(requestId, client, wireName, argument);
    }

    public String wireName() {
        return wireName;
    }

    /** Returns true if the request changes nothing, so that a node can answer it without a quorum. */
    public boolean isQuery() {
        return traits.contains(Trait.QUERY);
    }

    /** Returns true if it does no harm when a second ring receives the request too. */
    public boolean mayGoToSecondRing() {
        return isQuery() || traits.contains(Trait.HARMLESS);
    }

    /** Returns true if nodes other than the manager and the read-only responder answer the query too. */
    public boolean isForEveryNode() {
        return traits.contains(Trait.EVERY_NODE);
    }

    /**
     * Returns true if an operator must sign the request in a cluster that has operators. Such requests stop waiting for
     * missing nodes, reassign a user's name or erase all names.
     */
    public boolean needsSignature() {
        return traits.contains(Trait.SIGNED);
    }

    /** Returns true if every app repeats the query. */
    public boolean isPolledByApps() {
        return traits.contains(Trait.POLLED_BY_APPS);
    }

    /** Returns true if every web node repeats the query all evening. */
    public boolean isPolledByWebNodes() {
        return traits.contains(Trait.POLLED_BY_WEB_NODES);
    }
}
