package org.gavel.node.cli.releases;

import java.awt.image.BufferedImage;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.gavel.node.cli.releases.Launcher.Running;
import org.gavel.node.cli.releases.Step.Detail;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.web.Computer;
import org.gavel.testing.Eventually;

/** Performs the steps of one script, in a folder and a loopback cluster of its own. */
abstract class ScriptRunner {
    static final String CLUSTER = "recorded";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    private final Path folder;
    private final Map<String, String> environment;
    private final Map<String, String> variables = new HashMap<>();
    private final List<Running> nodes = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private List<String> errors = List.of();

    ScriptRunner(Path folder) throws IOException {
        this.folder = folder;
        environment = Map.of(
                "HOME", folder.toString(),
                "XDG_CONFIG_HOME", folder.resolve("config").toString(),
                "XDG_STATE_HOME", folder.resolve("state").toString(),
                "APPDATA", folder.resolve("config").toString(),
                "LOCALAPPDATA", folder.resolve("state").toString(),
                "GAVEL_CONFIG", "none",
                "GAVEL_CLUSTER", CLUSTER,
                "GAVEL_PORT", String.valueOf(NodeProcesses.freePort()),
                "GAVEL_AS", "clara");
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            variables.put("freePort", String.valueOf(free.getLocalPort()));
        }
    }

    /** Returns where the script's commands keep their identities. */
    IdentityFile identities() {
        return IdentityFile.ofPerson(environment, Computer.Platform.current(), folder.toString());
    }

    abstract Launcher launcher(Step step);

    abstract void startCluster(int size) throws Exception;

    /** Returns the step's output for programs. */
    List<String> perform(Step step) throws Exception {
        List<String> lines = new ArrayList<>();
        Eventually.USUALLY.holds(step.title(), () -> {
            lines.clear();
            lines.addAll(attempt(step));
            return step.lines(Detail.UNTIL).stream()
                    .allMatch(regex -> find(regex, lines).find());
        });
        for (String field : step.words(Detail.KEEP)) {
            Matcher value = find("\"" + field + "\":\"?([^\",}]*)", lines);
            variables.put(field, value.find() ? value.group(1) : "missing");
        }
        return Output.forPrograms(lines, step, folder + File.separator);
    }

    /** Returns what the last command wrote to standard error. */
    List<String> errors() {
        return errors;
    }

    private static Matcher find(String regex, List<String> lines) {
        return Pattern.compile(regex).matcher(String.join("\n", lines));
    }

    private List<String> attempt(Step step) throws Exception {
        List<String> arguments = arguments(step).stream().map(this::expand).toList();
        List<String> input = step.lines(Detail.INPUT).stream().map(this::expand).toList();
        return switch (step.action()) {
            case CLUSTER -> {
                startCluster(Integer.parseInt(arguments.get(0)));
                yield List.of();
            }
            case NODE -> awaitReady(startNode(step, arguments), arguments.contains("--web"));
            case RUN -> run(step, arguments, input);
            case WRITE -> write(Path.of(arguments.get(0)), input);
            case READ -> SavedFile.describe(Path.of(arguments.get(0)));
            case HTTP -> request(arguments.get(0), arguments.get(1), input);
        };
    }

    private String expand(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(name -> Objects.requireNonNull(variables.get(name.group(1)), name.group()))
                .replaceAll("(?<=^|[ =])@", Matcher.quoteReplacement(folder + File.separator));
    }

    private Running start(Step step, List<String> arguments) throws IOException {
        Map<String, String> all = new HashMap<>(environment);
        step.lines(Detail.ENV).forEach(line -> all.put(line.split("=")[0], expand(line.split("=")[1])));
        return launcher(step).start(arguments, all);
    }

    Running startNode(Step step, List<String> options) throws IOException {
        Running node = start(
                step,
                Stream.concat(Stream.of("node", "--exit-with-parent"), options.stream())
                        .toList());
        nodes.add(node);
        return node;
    }

    private List<String> awaitReady(Running node, boolean web) throws Exception {
        Eventually.USUALLY.holds(
                "the node is ready",
                () -> node.out().size() >= (web ? 2 : 1) || node.exitCode().isDone());
        Matcher url = find("web url=(\\S+)", node.out());
        if (url.find()) {
            variables.put("web", url.group(1));
        }
        errors = node.err();
        return node.out();
    }

    /** Returns the arguments of a step for the version that runs it. */
    List<String> arguments(Step step) {
        return step.arguments();
    }

    private List<String> run(Step step, List<String> arguments, List<String> input) throws Exception {
        Running command = start(step, arguments);
        try (OutputStream in = command.input()) {
            for (String line : input) {
                in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        List<String> lines =
                new ArrayList<>(List.of("exit " + command.exitCode().get(5, TimeUnit.MINUTES)));
        boolean savesHere = arguments.contains("/dev/stdout");
        command.out()
                .forEach(line -> lines.add(savesHere && line.matches(".*[,;].*[,;].*") ? SavedFile.row(line) : line));
        errors = command.err();
        return lines;
    }

    private static List<String> write(Path file, List<String> lines) throws IOException {
        Files.createDirectories(file.getParent());
        if (file.toString().endsWith(".png")) {
            ImageIO.write(new BufferedImage(40, 30, BufferedImage.TYPE_INT_RGB), "png", file.toFile());
        } else {
            Files.write(file, lines);
        }
        return List.of();
    }

    /** Reads a response whole, or a stream of events up to its first data. */
    private List<String> request(String method, String url, List<String> input) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url)).method(method, HttpRequest.BodyPublishers.noBody());
        for (String line : input) {
            if (line.startsWith("{")) {
                request.method(method, HttpRequest.BodyPublishers.ofString(line));
            } else {
                request.header(line.split(": ")[0], line.split(": ")[1]);
            }
        }
        HttpResponse<InputStream> response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        String type =
                response.headers().firstValue("Content-Type").orElse("none").split(";")[0];
        List<String> lines = new ArrayList<>(List.of("status " + response.statusCode(), "type " + type));
        try (BufferedReader body = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            for (String line = body.readLine(); line != null; line = body.readLine()) {
                lines.add(line.replaceFirst("^data: ?", ""));
                if (line.startsWith("data:")) {
                    break;
                }
            }
        }
        return lines;
    }

    void stopNodes() throws Exception {
        for (Running node : nodes) {
            node.input().close();
        }
        for (Running node : nodes) {
            WebCluster.await(node.exitCode());
        }
    }
}
