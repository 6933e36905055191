package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.node.client.GavelClient;
import org.gavel.node.event.EventClients;
import org.gavel.node.event.SavedEvents;
import org.gavel.protocol.web.Computer;

/** Three computers of an event on a network of their own, which this process joins as a desk and as the phones. */
final class EventComputers implements AutoCloseable {
    static final List<Integer> ALL = List.of(1, 2, 3);

    private final Path home;
    private final VirtualLan lan;
    private final CpuLimit limit = new CpuLimit();
    private String passphraseFile;
    /** Each computer's share of a core, or 0 for no limit. */
    private int percent;

    EventComputers(Path home) throws IOException, InterruptedException {
        this.home = home;
        lan = VirtualLan.orSkip(home);
        lan.useDefaultTimeout();
    }

    static String url(int computer) {
        return "http://10.77.0." + computer + ":8080";
    }

    /** Creates the event on the first computer, and returns a client of it. */
    GavelClient create() throws IOException, InterruptedException {
        lan.connectThisProcess("10.77.0.9");
        for (int computer : ALL) {
            lan.machine(computer, "10.77.0." + computer);
        }
        JsonObject event = JsonParser.parseString(finish(start(1, "event create Gala --currency EUR --json")))
                .getAsJsonObject();
        passphraseFile = event.get("passphraseFile").getAsString();
        Map<String, String> environment =
                Map.of("XDG_STATE_HOME", home.resolve("machine-1").toString());
        return EventClients.open(SavedEvents.ofUser(environment, Computer.Platform.LINUX, home.toString())
                .find("Gala"));
    }

    void join(int computer) throws IOException, InterruptedException {
        finish(start(computer, "event join Gala --passphrase-file " + passphraseFile));
    }

    void slowDown(int percentOfACore) throws IOException {
        percent = percentOfACore;
        for (int computer : ALL) {
            for (ProcessHandle program : lan.programs(computer)) {
                hold(computer, program);
            }
        }
    }

    /** The computers fall silent first, so that nobody learns of the end of their programs. */
    void cutPower(List<Integer> computers) throws IOException, InterruptedException {
        for (int computer : computers) {
            sleep(computer);
        }
        for (int computer : computers) {
            lan.signal(computer, "KILL");
        }
    }

    void resume(List<Integer> computers) throws IOException, InterruptedException {
        List<VirtualLan.Running> commands = new ArrayList<>();
        for (int computer : computers) {
            lan.link(computer, true);
            commands.add(start(computer, "event resume Gala"));
        }
        for (VirtualLan.Running command : commands) {
            finish(command);
        }
    }

    void sleep(int computer) throws IOException, InterruptedException {
        lan.signal(computer, "STOP");
        lan.link(computer, false);
    }

    void wake(int computer) throws IOException, InterruptedException {
        lan.link(computer, true);
        lan.signal(computer, "CONT");
    }

    /** Adds up the resident sizes of a computer's programs. Their proportional sizes would shrink beside other JVMs. */
    long memoryMb(int computer) throws IOException {
        long kilobytes = 0;
        for (ProcessHandle program : lan.programs(computer)) {
            kilobytes += Files.readAllLines(Path.of("/proc/" + program.pid() + "/smaps_rollup")).stream()
                    .filter(line -> line.startsWith("Rss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kilobytes / 1_024;
    }

    private VirtualLan.Running start(int computer, String command) throws IOException {
        VirtualLan.Running running = lan.start(computer, List.of(), command);
        hold(computer, running.process().toHandle());
        return running;
    }

    private void hold(int computer, ProcessHandle program) throws IOException {
        if (percent > 0) {
            limit.hold(ProcessHandle.current().pid() + "-" + computer, program, percent);
        }
    }

    private static String finish(VirtualLan.Running command) throws IOException, InterruptedException {
        assertThat(command.process().waitFor()).as(command.output()).isZero();
        return Files.readString(command.out());
    }

    @Override
    public void close() throws IOException {
        try (limit) {
            lan.close();
        }
    }
}
