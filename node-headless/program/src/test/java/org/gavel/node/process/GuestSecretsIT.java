package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.await;
import static org.gavel.node.web.Phone.API;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.WatchedCluster;
import org.gavel.node.recording.Moment;
import org.gavel.node.recording.TraceFile;
import org.gavel.node.web.EventStream;
import org.gavel.node.web.Phone;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.wire.Json;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives real nodes contact details and short codes, and searches everything that they show for them. */
@Tag("ci")
class GuestSecretsIT {
    private static final int NODES = 4;
    private static final String PHONE = "0171 5550123";
    private static final String EMAIL = "anna.private@example.org";

    @TempDir
    Path folder;

    private final List<Process> nodes = new ArrayList<>();
    private final List<String> secrets = new ArrayList<>(List.of(PHONE, EMAIL));

    @Test
    void shouldKeepThemOutOfResponsesLogsTracesAndRecordings() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            try {
                for (int i = 0; i < NODES; i++) {
                    nodes.add(cluster.command(folder, "node", "--verbose", "--web", "0", "--data", data(i).toString())
                            .redirectErrorStream(true)
                            .redirectOutput(output(i).toFile())
                            .start());
                }
                cluster.awaitSettled(NODES);
                GavelClient desk = cluster.client("desk");
                assertThat(responses(desk)).contains("Anna").doesNotContain(secrets);
                assertThat(await(desk.status()).toString()
                                + await(desk.ledger()).entries()
                                + await(desk.webDirectory()).guests())
                        .contains("Anna")
                        .doesNotContain(secrets);
                assertThat(recording(cluster))
                        .contains("\"event\"", "\"status\"")
                        .doesNotContain(secrets);
            } finally {
                nodes.forEach(Process::destroy);
                for (Process node : nodes) {
                    ProcessCluster.exitCode(node);
                }
            }
        }
        StringBuilder printed = new StringBuilder();
        for (int i = 0; i < NODES; i++) {
            assertThat(Files.readString(output(i))).contains("INFO").doesNotContain(secrets);
            printed.append(logPrint(data(i).toString())).append(logPrint(data(i).toString(), "--json"));
        }
        assertThat(printed)
                .contains("check-in of Anna", "contact details of paddles", "with its short code")
                .doesNotContain(secrets);
    }

    private Path data(int node) {
        return folder.resolve("data" + node);
    }

    private Path output(int node) {
        return folder.resolve("output" + node);
    }

    /** Uses the secrets in every way, and returns what Anna and another guest receive apart from her own code. */
    private String responses(GavelClient desk) throws Exception {
        Eventually.USUALLY.holds(
                "a node serves phones", () -> !await(desk.webDirectory()).urls().isEmpty());
        Phone visitor = new Phone(await(desk.webDirectory()).urls().get(0));
        String sale = await(desk.start(
                        StartRequest.of(await(desk.list()).items().get(0).id(), 600_000)))
                .auctionId();
        Phone other = visitor.checkIn("Ben");
        await(desk.changeEvent(EventChange.SetField.contactRequest(ContactRequest.EMAIL)));
        Eventually.USUALLY.holds(
                "the node asks for an address",
                () -> visitor.get(API + "/event").text().contains("\"email\""));

        StringBuilder seen = new StringBuilder();
        try (EventStream stream = other.events(API + "/events")) {
            JsonObject checkedIn = visitor.post(
                            API + "/bidders",
                            Json.object("name", "Anna", "contact", EMAIL).toString())
                    .ok();
            Phone anna = visitor.withToken(checkedIn.get("token").getAsString());
            int paddle = anna.paddle();
            assertThat(await(desk.contacts()).of(paddle).email()).isEqualTo(EMAIL);
            await(desk.setContacts(Map.of(paddle, GuestContact.parse(PHONE, EMAIL))));
            ShortCode old = ShortCode.parse(anna.get(API + "/me/short-code")
                            .ok()
                            .get("shortCode")
                            .getAsString())
                    .orElseThrow();
            for (ShortCode code : List.of(old, await(desk.renewShortCode(paddle)))) {
                secrets.addAll(List.of(code.digits(), code.text()));
                seen.append(visitor.post(
                                API + "/sign-ins",
                                Json.object("paddle", paddle, "shortCode", code.text())
                                        .toString())
                        .text());
            }
            seen.append(checkedIn)
                    .append(anna.bid(sale, "1", "amountCents", 9_999_00).ok())
                    .append(anna.me());
            stream.await("sale", event -> event.toString().contains("Anna"));
            seen.append(stream.received());
        }
        for (String path : List.of(
                "/event", "/me", "/me/short-code", "/sales", "/sales/" + sale, "/sales/" + sale + "/lots/1/bids")) {
            seen.append(other.get(API + path).ok());
        }
        return seen.toString();
    }

    /** A recording has all statuses and trace events that a watcher receives. */
    private String recording(ProcessCluster cluster) throws Exception {
        WatchedCluster watched = cluster.watched();
        long nowMs = System.currentTimeMillis();
        assertThat(watched.await(
                        all -> all.statuses().stream().allMatch(status -> status.sentAtMs() > nowMs),
                        ProcessCluster.PATIENCE_MS))
                .isTrue();
        List<Moment> moments = new ArrayList<>();
        watched.statuses().forEach(status -> moments.add(Moment.of(0, status)));
        watched.eventsSince(0).forEach(event -> moments.add(Moment.of(0, event)));
        Path file = folder.resolve("recording.jsonl");
        TraceFile.write(file, cluster.name(), moments);
        return Files.readString(file);
    }

    private static String logPrint(String... arguments) {
        Program program = new Program();
        assertThat(program.run(Stream.concat(Stream.of("log", "print"), Stream.of(arguments))
                        .toArray(String[]::new)))
                .isZero();
        return String.join("\n", program.out);
    }
}
