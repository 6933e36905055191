package org.gavel.node.recording;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.MonitorJson;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionCause.Kind;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;

/** Completes the events of earlier versions, which said some facts only in sentences and recorded no elections. */
public final class EarlierEvents {
    private static final Set<TraceKind> STEPS = Set.of(
            TraceKind.SUBMIT_RECEIVED,
            TraceKind.APPEND_SENT,
            TraceKind.APPEND_RECEIVED,
            TraceKind.HELD_SENT,
            TraceKind.HELD_RECEIVED,
            TraceKind.DELIVERED_SENT);
    /** A bidder's name may come before the entry of a submit, and after that of a delivery. */
    private static final Pattern STEP = Pattern.compile("(?:delivers |.*)entry (\\d{1,18})\\b");

    private static final Pattern COMMIT = Pattern.compile("committed entry (?<index>\\d{1,18})"
            + "(?: \\(bid of (?<bid>\\d{1,14}\\.\\d\\d) (?<result>\\w+)\\))?"
            + "(?:; (?<name>.*) (?:is winning at|leads with) (?<price>\\d{1,14}\\.\\d\\d)$)?");

    private static final Pattern EXITED = Pattern.compile("\\((confirmed dead|known ended)\\)$");
    private static final List<Map.Entry<String, FailureCause>> CAUSES = List.of(
            Map.entry("announced its shutdown", FailureCause.SHUTDOWN),
            Map.entry("said goodbye", FailureCause.SHUTDOWN),
            Map.entry("its port is", FailureCause.PORT_UNREACHABLE),
            Map.entry("a client is waiting", FailureCause.CLIENT_WAITING),
            Map.entry("is not acknowledging", FailureCause.UNACKNOWLEDGED),
            Map.entry("acknowledge an election token", FailureCause.TOKEN_UNACKNOWLEDGED),
            Map.entry("silent for ", FailureCause.HEARTBEATS_MISSED));

    /** The event that names the latest leader of each log. */
    private final Map<Long, TraceEvent> leaders = new HashMap<>();

    /** The open suspicions and verdicts against each node, and its notices that it steps down. */
    private final Map<Uid, List<TraceEvent>> signs = new HashMap<>();

    /** Completes the next event of a recording. A nomination gets the record that the events before it suggest. */
    public TraceEvent next(TraceEvent read) {
        TraceEvent event = completed(read);
        TraceEvent.Facts facts = event.facts();
        if (event.finding() != null || event.is(TraceKind.DRAINING)) {
            signs(event.finding() == null ? event.node() : event.subject()).add(event);
        } else if (event.is(TraceKind.CLEARED) || event.is(TraceKind.FOLLOWS)) {
            // A leader that has crashed answers probes after its restart, but no longer leads.
            signs(event.subject())
                    .removeIf(sign -> sign.node().equals(event.node())
                            && (event.is(TraceKind.FOLLOWS)
                                    || !sign.is(TraceKind.DEAD)
                                    || !sign.finding().crashed()));
        } else if (facts != null && (event.is(TraceKind.SERVING) || event.is(TraceKind.LED))) {
            leaders.merge(facts.log(), event, (known, next) -> next.epoch() > known.epoch() ? next : known);
        } else if (facts != null && event.is(TraceKind.NOMINATED) && facts.election() == null) {
            return withRecord(event);
        }
        return event;
    }

    private List<TraceEvent> signs(Uid node) {
        return signs.computeIfAbsent(node, any -> new ArrayList<>());
    }

    private TraceEvent withRecord(TraceEvent nominated) {
        TraceEvent.Facts facts = nominated.facts();
        Map<Uid, Part> parts = new LinkedHashMap<>();
        listed(facts.parties())
                .forEach(uid -> parts.put(uid, uid.compareTo(nominated.node()) > 0 ? Part.SILENT : Part.CANDIDATE));
        listed(facts.relays()).forEach(uid -> parts.put(uid, Part.RELAY));
        listed(facts.dead()).forEach(uid -> parts.put(uid, Part.DEAD));
        TraceEvent led = leaders.get(facts.log());
        ElectionCause cause = listed(led == null ? null : signs(led.subject()))
                .filter(sign -> sign.atMs() >= led.atMs())
                .filter(sign -> sign.finding() == null
                        ? sign.group() == led.group()
                        : parts.getOrDefault(sign.node(), Part.DEAD) != Part.DEAD)
                .map(sign -> new ElectionCause(
                        sign.finding() == null ? Kind.STEPPED_DOWN : Kind.FAILED,
                        led.subject(),
                        led.epoch(),
                        sign.node(),
                        sign.finding(),
                        nominated.atMs() - sign.atMs(),
                        nominated.atMs() - led.atMs()))
                .reduce(ElectionCause.NONE, ElectionCause::merge);
        if (cause.kind() == Kind.FAILED && !cause.former().equals(nominated.node())) {
            parts.put(cause.former(), Part.DEAD);
        }
        return nominated.withRecord(new ElectionRecord(cause, parts));
    }

    private static <T> Stream<T> listed(List<T> orNull) {
        return Stream.ofNullable(orNull).flatMap(List::stream).filter(Objects::nonNull);
    }

    /** Returns the status with the pause of a log, which before version 0.7 only a notice named. */
    static NodeStatus withPauses(NodeStatus status) throws MalformedException {
        NodeStatus.Details details = status.details();
        if (details == null) {
            return status;
        }
        NodeStatus ofRing = isPaused(status.ringLog(), details.ringLog()) ? paused(status, "ringLog") : status;
        return isPaused(status.auction(), details.auctionLog()) ? paused(ofRing, "auctionLog") : ofRing;
    }

    private static boolean isPaused(NodeStatus.LogStatus log, NodeStatus.LogReport report) {
        boolean lacksState = report == null || report.state() == null;
        return lacksState && log != null && log.notice() != null && log.notice().startsWith("paused");
    }

    private static NodeStatus paused(NodeStatus status, String log) throws MalformedException {
        JsonObject json = JsonParser.parseString(TraceJson.write(status)).getAsJsonObject();
        JsonObject details = json.getAsJsonObject("details");
        if (!details.has(log)) {
            details.add(log, Json.object("leader", status.uid(), "holders", new JsonArray()));
        }
        details.getAsJsonObject(log).addProperty("state", GroupReport.State.PAUSED.name());
        return MonitorJson.readStatus(json.toString());
    }

    /** Returns the cause that a recording's reason for the loss of a node names. */
    static DownCause downCause(String why) {
        if (why.contains("shut down") || why.contains("said goodbye")) {
            return DownCause.SHUT_DOWN;
        } else if (why.equals("its power was cut")) {
            return DownCause.POWER_OFF;
        }
        return Stream.of("its port is", "exited", "has ended", "crashed").anyMatch(why::contains)
                ? DownCause.CRASHED
                : DownCause.SILENT;
    }

    /** Returns the event with the facts that only its sentence names. */
    public static TraceEvent completed(TraceEvent event) {
        String sentence = event.sentence();
        if (event.finding() == null && (event.is(TraceKind.SUSPECTED) || event.is(TraceKind.DEAD))) {
            FailureCause cause = CAUSES.stream()
                    .filter(words -> sentence.contains(words.getKey()))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse(null);
            boolean exited = EXITED.matcher(sentence).find();
            return event.with(new Finding(
                    cause, exited || cause == FailureCause.PORT_UNREACHABLE || cause == FailureCause.SHUTDOWN, exited));
        }
        if (event.is(TraceKind.TOKEN_SWALLOWED) && event.isDiscard(null)) {
            Discard otherwise = sentence.endsWith("is dead") ? Discard.CANDIDATE_DEAD : Discard.SUPERSEDED;
            return event.withDiscard(
                    sentence.contains("lower than " + event.node().shortForm()) ? Discard.OWN_ID_HIGHER : otherwise);
        }
        return withEntry(event);
    }

    private static TraceEvent withEntry(TraceEvent event) {
        if (event.entry() != null) {
            return event;
        }
        Matcher step = STEP.matcher(event.sentence());
        if (STEPS.contains(event.type()) && step.lookingAt()) {
            return event.about(Long.parseLong(step.group(1)));
        }
        Matcher commit = COMMIT.matcher(event.sentence());
        return event.is(TraceKind.COMMITTED) && commit.lookingAt() ? event.about(entry(commit)) : event;
    }

    private static TraceEvent.Entry entry(Matcher commit) {
        return new TracedCommit(
                        commit.group("bid") == null
                                ? null
                                : new TracedCommit.Bid(
                                        cents(commit.group("bid")),
                                        commit.group("result").equals("accepted")),
                        commit.group("name") == null
                                ? null
                                : new TracedCommit.HighBid(commit.group("name"), cents(commit.group("price"))),
                        null)
                .at(Long.parseLong(commit.group("index")));
    }

    private static long cents(String amount) {
        return Long.parseLong(amount.replace(".", ""));
    }
}
