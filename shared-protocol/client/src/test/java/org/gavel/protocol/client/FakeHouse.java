package org.gavel.protocol.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.DetachReason;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * A scripted auction house: nodes that answer as a test tells them, over one log that stands for everything a quorum holds. Every bid is
 * accepted.
 */
final class FakeHouse {
    static final String AUCTION = "lamp-3";
    static final long GROUP = 4;

    final SimulatedNetwork network;
    /** Number of its auction's group; behind its foundation's, as everywhere. */
    final long group;
    final List<LogEntry> log = new ArrayList<>();
    final List<String> outcomes = new ArrayList<>();
    private final Map<String, Long> answered = new LinkedHashMap<>();
    private final Map<Uid, Long> lastSequence = new LinkedHashMap<>();
    /** Whom the manager names. */
    Node active;
    /** State of the auction as the manager tells it. */
    LookupState auctionState = LookupState.RUNNING;
    /** The first index that is still kept as an entry. */
    long firstKept = 1;
    /** The snapshot that a client gets if it cannot resume from its last entry. */
    Supplier<String> snapshot = () -> "{\"state\":\"running\",\"priceCents\":1000,\"bids\":0}";

    FakeHouse(SimulatedNetwork network) {
        this(network, GROUP);
    }

    /** Another one on the same network, which sells under the same name. */
    FakeHouse(SimulatedNetwork network, long group) {
        this.network = network;
        this.group = group;
    }

    Node node(String name) {
        return new Node(network.newHost(name));
    }

    /** An entry of the house's own. */
    void append(String outcome) {
        append(Uid.NOBODY, new Message.Submit(Uid.NOBODY, 0, 0, 0, "{}".getBytes(StandardCharsets.UTF_8)), LogEntry.Kind.COMMAND, outcome);
    }

    /** Appends a command with the outcome that the real rules give it. */
    void append(AuctionState state, Uid client, byte[] command) {
        append(client, new Message.Submit(client, 1, log.size() + 1L, 0, command), LogEntry.Kind.COMMAND, "");
        outcomes.set(log.size() - 1, new String(state.apply(log.get(log.size() - 1)).toJson(), StandardCharsets.UTF_8));
    }

    /** An entry that takes a number and says nothing. */
    void appendEmpty() {
        append(Uid.NOBODY, new Message.Submit(Uid.NOBODY, 0, 0, 0, new byte[0]), LogEntry.Kind.EMPTY, "{}");
    }

    private long append(Uid client, Message.Submit submit, LogEntry.Kind kind, String outcome) {
        long previous = log.isEmpty() ? 0 : log.get(log.size() - 1).checksum();
        LogEntry entry = LogEntry.create(previous, 1, log.size() + 1, 100L * log.size(), kind, client, submit.session(), submit.sequence(),
                submit.lowestUnanswered(), submit.bytes());
        log.add(entry);
        outcomes.add(outcome);
        return entry.index();
    }

    /** How many bids the log holds, each counted as often as it stands there. */
    List<Long> bidSequences() {
        return log.stream().filter(e -> new String(e.body(), StandardCharsets.UTF_8).contains("\"bid\"")).map(LogEntry::sequence).toList();
    }

    /** One scripted server. */
    final class Node implements LinkListener {
        final SimulatedHost host;
        final NodeRef ref;
        final LinkLayer links;
        final Map<PeerId, NodeRef> participants = new LinkedHashMap<>();
        final List<Message> got = new ArrayList<>();
        boolean manager;
        boolean leads;
        /** Takes commands into the log and tells nobody: as if it died between commit and delivery. */
        boolean mute;
        /** Why it takes no participants; null if it does. */
        String refusal;
        /** Takes no command, as if it always lacked the one before. */
        boolean lacksTheFirst;
        int submits;
        /** Entries are not delivered, heartbeats are. */
        boolean deliversNothing;
        boolean beats = true;
        /** So many entries at the end of the log have passed it by: it was deposed and does not know. */
        int unaware;
        ReplyCode replyCode = ReplyCode.OK;
        String replyBody = "{}";
        boolean repliesToRequests = true;

        private Node(SimulatedHost host) {
            this.host = host;
            ref = new NodeRef(new Uid(host.random() | 1), 1, host.address(), host.name(), ProcessIdentity.UNKNOWN);
            links = new LinkLayer(host, ref, "gavel", this);
            host.start(links);
            host.schedule(1_000, this::beat);
        }

        Node manages() {
            manager = true;
            return this;
        }

        Node leads() {
            leads = true;
            active = this;
            return this;
        }

        private void beat() {
            host.schedule(1_000, this::beat);
            if (leads && beats) {
                participants.values().forEach(p -> links.sendUnreliable(p, group,
                        new Message.Heartbeat(ViewId.NONE, 1, log.size(), log.size(), 0, List.of(), false)));
            }
        }

        /** Sends everybody what was appended. */
        void deliver(long firstIndex) {
            if (!mute && !deliversNothing) {
                participants.values().forEach(p -> links.send(p, group, delivered(firstIndex, log.size())));
            }
        }

        @Override
        public void onMessage(PeerId from, Address address, long to, Message message) {
            NodeRef client = new NodeRef(from.uid(), from.incarnation(), address, "", ProcessIdentity.UNKNOWN);
            got.add(message);
            switch (message.type()) {
                case APPLICATION -> onAuctionMessage(client, (AuctionMessage) message);
                case SUBMIT -> onSubmit(client, (Message.Submit) message);
                case FAULT -> links.send(client, 0, new Message.FaultReply(((Message.Fault) message).requestId(), replyCode == ReplyCode.OK, replyBody));
                default -> { }
            }
        }

        private void onAuctionMessage(NodeRef client, AuctionMessage message) {
            switch (message.wireType()) {
                case LOOKUP -> onLookup(client, (AuctionMessage.Lookup) message);
                case REQUEST -> onRequest(client, (AuctionMessage.Request) message);
                case ATTACH -> onAttach(client, (AuctionMessage.Attach) message);
                default -> { }
            }
        }

        private void onLookup(NodeRef client, AuctionMessage.Lookup lookup) {
            if (lookup.auctionId() != null && leads && AUCTION.equals(lookup.auctionId())) {
                links.sendUnreliable(client, 0, lookupReply(lookup.requestId(), AUCTION, this, manager ? ref : null));
            } else if (manager) {
                links.sendUnreliable(client, 0, lookupReply(lookup.requestId(), lookup.auctionId(), active, ref));
            }
        }

        AuctionMessage.LookupReply lookupReply(long requestId, String auctionId, Node named, NodeRef inm) {
            boolean known = AUCTION.equals(auctionId);
            return new AuctionMessage.LookupReply(requestId, new ViewId(group - 3, 1, 1), ref, inm, List.of(ref), auctionId,
                    auctionId == null ? null : known ? auctionState : LookupState.UNKNOWN, known ? group : 0,
                    known && named != null ? named.ref : null, null);
        }

        private void onRequest(NodeRef client, AuctionMessage.Request request) {
            if (repliesToRequests) {
                links.send(client, Links.NODE_GROUP, new AuctionMessage.Reply(request.requestId(), replyCode, replyBody));
            }
        }

        private void onAttach(NodeRef client, AuctionMessage.Attach attach) {
            if (refusal != null) {
                links.send(client, group, new AuctionMessage.Detached(AUCTION, DetachReason.REFUSED, refusal));
                return;
            }
            if (!leads) {
                boolean finished = auctionState == LookupState.FINISHED;
                links.send(client, group, new AuctionMessage.Detached(AUCTION, finished ? DetachReason.FINISHED : DetachReason.NOT_AUCTIONEER, finished ? outcomes.get(outcomes.size() - 1) : ""));
                return;
            }
            int known = log.size() - unaware;
            boolean goesOn = attach.fromIndex() >= firstKept && attach.fromIndex() <= known + 1;
            long next = goesOn ? attach.fromIndex() : known + 1L;
            participants.put(client.peer(), client);
            links.send(client, group, new AuctionMessage.Attached(AUCTION, ref, next, goesOn ? "" : snapshot.get()));
            if (next <= known) {
                links.send(client, group, delivered(next, known));
            }
        }

        private void onSubmit(NodeRef client, Message.Submit submit) {
            String key = submit.client() + "/" + submit.session() + "/" + submit.sequence();
            Uid session = new Uid(submit.session());
            long last = lastSequence.getOrDefault(session, 0L);
            if (!leads) {
                links.send(client, group, new AuctionMessage.Detached(AUCTION, DetachReason.NOT_AUCTIONEER, ""));
            } else if (lacksTheFirst) {
                submits++;
                links.send(client, group, new Message.ResendFrom(submit.session(), submit.lowestUnanswered()));
            } else if (answered.containsKey(key)) {
                long index = answered.get(key);
                links.send(client, group, new Message.Answer(submit.session(), submit.sequence(), index, outcomes.get((int) index - 1)));
            } else if (submit.sequence() > last + 1 && last + 1 >= submit.lowestUnanswered()) {
                links.send(client, group, new Message.ResendFrom(submit.session(), last + 1));
            } else {
                lastSequence.put(session, submit.sequence());
                answered.put(key, append(submit.client(), submit, LogEntry.Kind.COMMAND, outcome(submit)));
                deliver(log.size());
            }
        }

        private String outcome(Message.Submit submit) {
            String type = ReportedOutcome.of(new String(submit.bytes(), StandardCharsets.UTF_8)).typeWord();
            return "{\"type\":\"" + type + "\",\"result\":\"accepted\",\"by\":\"" + submit.client() + "\",\"name\":\"mika\",\"priceCents\":"
                    + (1_000 + log.size()) + "}";
        }
    }

    Message.Delivered delivered(long first, long last) {
        int bytes = 0;
        for (long index = first; index <= last; index++) {
            bytes += 8 + log.get((int) index - 1).bytes().length + outcomes.get((int) index - 1).length();
        }
        ByteBuffer out = ByteBuffer.allocate(bytes);
        for (long index = first; index <= last; index++) {
            byte[] entry = log.get((int) index - 1).bytes();
            byte[] outcome = outcomes.get((int) index - 1).getBytes(StandardCharsets.UTF_8);
            out.putInt(entry.length).put(entry).putInt(outcome.length).put(outcome);
        }
        return new Message.Delivered(first, (int) (last - first + 1), 0, out.array());
    }
}
