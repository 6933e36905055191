package org.gavel.node.cli.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
                    Files.write(file, record(jar, file));
                }
            }
        }
    }

    private static List<String> record(Path jar, Path file) throws Exception {
        return switch (file.getFileName().toString()) {
            case Declarations.OPTIONS ->
                union(Files.readAllLines(file), Declarations.options(Declarations.loader(jar)));
            case Declarations.SIGNATURES ->
                union(Files.readAllLines(file), Declarations.clientSignatures(Declarations.loader(jar)));
            default -> recordScript(jar, file);
        };
    }

    /** Merges two lists of headings with indented members, because one file holds what any release has declared. */
    private static List<String> union(List<String> earlier, List<String> added) {
        Map<String, Set<String>> members = new TreeMap<>();
        Set<String> current = null;
        for (String line : Stream.concat(earlier.stream(), added.stream()).toList()) {
            if (line.startsWith(" ")) {
                current.add(line);
            } else {
                current = members.computeIfAbsent(line, heading -> new TreeSet<>());
            }
        }
        return members.entrySet().stream()
                .flatMap(one -> Stream.concat(Stream.of(one.getKey()), one.getValue().stream()))
                .toList();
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
