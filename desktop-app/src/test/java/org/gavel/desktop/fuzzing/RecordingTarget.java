package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.testing.WatchedWorld;

/** Opens a recording, and gives all of it to the app's model. */
final class RecordingTarget implements FuzzTarget {
    private static final int LINES = 8;

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        WatchedWorld watched = new WatchedWorld(1);
        Recorder recorder = new Recorder();
        watched.world().startNodes(5);
        watched.run(3_000, tick -> {});
        watched.world().newClient("sela").start("lamp", 60_000);
        watched.run(1_000, tick -> {});
        watched.world().active("lamp-1").kill();
        watched.run(2_000, recorder::record);
        recorder.write(folder.resolve("seed.jsonl"), "lab");
        List<String> lines = Files.readAllLines(folder.resolve("seed.jsonl"));
        List<byte[]> seeds = new ArrayList<>();
        for (int at = 1; at < lines.size(); at += LINES) {
            seeds.add((lines.get(0) + "\n" + String.join("\n", lines.subList(at, Math.min(lines.size(), at + LINES))))
                    .getBytes(StandardCharsets.UTF_8));
        }
        return seeds;
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        try (ReplayFeed feed =
                ReplayFeed.open(Files.write(folder.resolve("recording.jsonl"), input), AppClock.SYSTEM)) {
            feed.play(false);
            feed.seek(feed.endMs());
            new ClusterModel().absorb(feed.take());
            return true;
        } catch (UncheckedIOException e) {
            return false;
        }
    }
}
