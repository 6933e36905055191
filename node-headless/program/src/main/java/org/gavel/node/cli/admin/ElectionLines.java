package org.gavel.node.cli.admin;

import com.google.gson.JsonParser;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.cli.output.Timestamps;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.Succession;

/**
 * Formats one election as text or JSON, with or without its trace events.
 *
 * @param zone the reader's time zone
 */
record ElectionLines(NodeNameIndex names, ZoneId zone) {
    /** Returns the election as text. The events are empty unless they were requested. */
    List<String> text(ElectionAccount account, List<TraceEvent> events, LocalDate today) {
        List<String> lines = new ArrayList<>();
        lines.add(Tables.plain(Timestamps.text(account.atMs(), zone, today) + "  " + account.sentence(names)));
        if (!events.isEmpty() && !account.phasesSentence(names).isEmpty()) {
            lines.add("  " + account.phasesSentence(names));
        }
        for (TraceEvent event : events) {
            lines.add(Tables.plain(String.format(
                    Locale.ROOT,
                    "  %+8.3f s  L%-6d %-9s %s",
                    (event.atMs() - account.sinceMs()) / 1_000.0,
                    event.logicalTime(),
                    names.node(event.node()),
                    event.sentence())));
        }
        return lines;
    }

    private static Long known(long ms) {
        return ms == Succession.UNKNOWN ? null : ms;
    }

    /** Returns the election as JSON. The events are null unless they were requested. */
    String json(ElectionAccount account, List<TraceEvent> events) {
        boolean hasPredecessor = !account.former().isNobody();
        return ClientCommand.GSON.toJson(Json.object(
                "atMs",
                account.atMs(),
                "sinceMs",
                account.sinceMs(),
                "of",
                account.isOfRing() ? "ring" : names.auction(account.group()),
                "group",
                account.group(),
                "epoch",
                account.epoch(),
                "leader",
                account.leader().toString(),
                "leaderName",
                NodeNames.withoutId(names.node(account.leader()), account.leader()),
                "former",
                hasPredecessor ? account.former().toString() : null,
                "formerName",
                hasPredecessor ? NodeNames.withoutId(names.node(account.former()), account.former()) : null,
                "cause",
                account.cause().name().toLowerCase(Locale.ROOT),
                "candidates",
                account.candidates().stream().map(Uid::toString).toList(),
                "higher",
                Json.array(
                        account.higher().reasons().entrySet(),
                        lost -> Json.object(
                                "node",
                                lost.getKey().toString(),
                                "reason",
                                lost.getValue().word())),
                "messages",
                account.messages(),
                "allMessages",
                account.isWhole(),
                "rounds",
                account.rounds(),
                "lost",
                account.lost() == ElectionAccount.LOST_UNKNOWN ? null : account.lost(),
                "sentence",
                account.sentence(names),
                "durationMs",
                account.durationMs(),
                "failoverMs",
                account.time().totalMs(),
                "failoverAtLeast",
                account.time().isLowerBound(),
                "lastHeardMs",
                known(account.time().lastHeardMs()),
                "phases",
                Json.object(
                        "silenceMs",
                        known(account.phases().silenceMs()),
                        "electionMs",
                        known(account.phases().electionMs()),
                        "recoveryMs",
                        known(account.phases().recoveryMs())),
                "events",
                events == null ? null : JsonParser.parseString(TraceJson.write(events))));
    }
}
