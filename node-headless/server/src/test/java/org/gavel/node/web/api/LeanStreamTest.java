package org.gavel.node.web.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.api.FakeModel.GUEST;
import static org.gavel.node.web.api.FakeModel.SALE;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.http.EventSink;
import org.gavel.node.web.view.Account;
import org.gavel.protocol.wire.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records a full stream and a lean one of random sales, and has Node.js replay both through the page's own scripts. The
 * lean stream's reader stalls, opens lots and reconnects.
 */
@Tag("release")
@DisabledOnOs(OS.WINDOWS)
class LeanStreamTest {
    private static final int SEEDS = 30;
    private static final int ROUNDS = 150;

    /** Takes as many events as it has room for. */
    private static final class Sink implements EventSink {
        private final StringBuilder text = new StringBuilder();
        private int room = Integer.MAX_VALUE;
        private Long lastId;

        String take() {
            String taken = text.toString();
            text.setLength(0);
            return taken;
        }

        @Override
        public boolean isReady() {
            return room > 0;
        }

        @Override
        public void send(Event event) {
            room--;
            text.append(event);
            event.toString()
                    .lines()
                    .filter(line -> line.startsWith("id: "))
                    .forEach(line -> lastId = Long.valueOf(line.replace("id: ", "")));
        }

        @Override
        public void onChange(Runnable listener) {}

        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public void close() {}
    }

    @Test
    void shouldGiveThePageTheSameStateAsTheFullStream(@TempDir Path folder) throws Exception {
        JsonArray runs = new JsonArray();
        for (int seed = 0; seed < SEEDS; seed++) {
            runs.add(recordRounds(new SplittableRandom(seed)));
        }
        String recording = runs.toString();
        assertThat(List.of("prices", "early", "me-changes", "tick"))
                .allMatch(name -> recording.contains("event: " + name));

        Path file = Files.writeString(folder.resolve("streams.json"), recording);
        Process replay = new ProcessBuilder("../../.ci/web/run", "replay", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(replay.getInputStream().readAllBytes(), UTF_8);
        assertThat(replay.waitFor()).as(output).isZero();
    }

    private static JsonArray recordRounds(SplittableRandom random) {
        FakeModel model = new FakeModel();
        RandomSale sale = new RandomSale(model, random);
        Sink full = new Sink();
        Sink lean = new Sink();
        Reader fullReader = reader(full);
        Reader leanReader = null;
        String openLot = null;
        JsonArray rounds = new JsonArray();
        for (int i = 0; i < ROUNDS; i++) {
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                sale.change();
            }
            if (leanReader == null || random.nextInt(20) == 0) {
                leanReader = reader(lean);
                leanReader.makeLean("id");
            }
            if (random.nextInt(15) == 0) {
                openLot = random.nextInt(4) == 0 ? null : sale.anyLot().lot();
            }
            leanReader.open(openLot == null ? null : new Account.LotId(SALE, openLot));
            lean.room = random.nextInt(4) == 0 ? random.nextInt(2) : Integer.MAX_VALUE;
            Round round = Round.run(
                    model, List.of(fullReader, leanReader), Set.of(GUEST.paddle()), true, random.nextInt(8) == 0);
            JsonObject events = Json.object("full", full.take(), "lean", lean.take(), "lastId", lean.lastId);
            // A round that holds nothing back plans no release, so it must leave nothing to send.
            boolean released = round.isReleaseDue() || !round.hasHeldBack();
            rounds.add(Json.add(events, "caughtUp", lean.isReady(), "released", released, "openLot", openLot));
        }
        return rounds;
    }

    private static Reader reader(Sink sink) {
        Map<String, Long> after = sink.lastId == null ? Map.of() : Map.of(SALE, sink.lastId);
        return new Reader(
                sink, InetAddress.getLoopbackAddress(), new Reader.Owner(GUEST, () -> true), null, after, false);
    }
}
