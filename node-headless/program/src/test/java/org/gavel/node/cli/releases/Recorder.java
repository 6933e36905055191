package org.gavel.node.cli.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Records a released jar. The arguments are the jar, and then the folders or files to record into. */
public final class Recorder extends ScriptRunner {
    private final Launcher processes;

    private Recorder(Path jar, Path folder) throws IOException {
        super(folder);
        processes = Launcher.ofProcesses("-jar", jar.toString());
    }

    public static void main(String[] args) throws Exception {
        Path jar = Path.of(args[0]).toAbsolutePath();
        for (String argument : List.of(args).subList(1, args.length)) {
            try (Stream<Path> files = Files.walk(Path.of(argument))) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    Files.write(file, recordScript(jar, file));
                }
            }
        }
    }

    private static List<String> recordScript(Path jar, Path file) throws Exception {
        Path folder = Files.createTempDirectory("gavel-recording");
        System.out.println(file + " runs in " + folder);
        Recorder recorder = new Recorder(jar, folder);
        List<String> lines = new ArrayList<>();
        try {
            for (Step step : Step.parse(Files.readAllLines(file))) {
                List<String> output = recorder.perform(step);
                if (output.stream().anyMatch(line -> line.matches("exit [^0].*"))) {
                    System.out.println(step.title() + ": " + output.get(0) + " " + recorder.errors());
                }
                lines.addAll(step.withOutput(output));
            }
        } finally {
            recorder.stopNodes();
        }
        return lines;
    }

    @Override
    Launcher launcher(Step step) {
        return processes;
    }

    @Override
    void startCluster(int size) throws Exception {
        Step status = Step.parse(List.of("run status --json", "  until (\"role\".*){" + size + "}"))
                .get(0);
        for (int i = 0; i < size; i++) {
            startNode(status, List.of());
        }
        perform(status);
    }
}
