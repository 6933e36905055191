package org.gavel.node.options;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.event.EventException;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.SavedEvent;
import org.gavel.node.event.SavedEvents;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedText;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.web.Computer;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies the values of options that are not on the command line. Environment variables such as {@code GAVEL_CLUSTER}
 * come first, then files with lines such as {@code cluster = hall}. The file named by {@code --config} or
 * {@code GAVEL_CONFIG} is read if there is one, and otherwise the user's file and the machine's. An event that is named
 * with {@code --event} comes before all of these.
 */
public final class Settings implements IDefaultValueProvider {
    static final String PREFIX = "GAVEL_";
    static final String FILE = PREFIX + "CONFIG";
    /** This file name turns settings files off. Programs that start their own nodes pass every option explicitly. */
    static final String NONE = "none";
    /** These options apply to a single run. As settings they would be harmful or useless. */
    private static final Set<String> COMMAND_LINE_ONLY = Set.of(
            "config",
            "event",
            "help",
            "version",
            "moved",
            "forget",
            "yes",
            "exit-with-parent",
            "paddle",
            "guest",
            "price",
            "void",
            "runner-up",
            "again",
            "paid",
            "amount",
            "collected",
            "undo-payment",
            "reverse",
            "exclude",
            "include",
            "import",
            "id",
            "description",
            "no-description",
            "no-reserve",
            "seller",
            "category",
            "wifi-password",
            "fixed-price",
            "quantity",
            "value",
            "photo",
            "search",
            "after");
    /**
     * Options that share a setting's name but mean something else, and so never take its value: a sale's name, a
     * scratch folder, histories that are overwritten instead of appended to, the sizes of clusters made for one run, a
     * simulated catalogue, the new values of an item or an event, and the passphrase of an event that is not joined
     * yet.
     */
    private static final Set<String> OTHER_MEANING = Set.of(
            "sell --name",
            "results --premium",
            "ledger --title",
            "edit --title",
            "edit --start-price",
            "edit --increment",
            "edit --reserve",
            "event lot --lot",
            "event lot --title",
            "event lot --start-price",
            "event lot --increment",
            "event lot --reserve",
            "event lot --buy-now",
            "event lot --remove",
            "event set --title",
            "event set --currency",
            "event set --organisation",
            "event set --goal",
            "event set --payment-note",
            "event set --wifi",
            "event set --contact",
            "event set --language",
            "event set --winners",
            "event join --passphrase-file",
            "event restore --passphrase-file",
            "bench --data",
            "bench --history",
            "demo --history",
            "demo --nodes",
            "simulate --catalogue",
            "simulate --history",
            "simulate --nodes",
            "simulate --machines");

    private static final Path MACHINE_FILE = Path.of("/etc/gavel/config");

    /**
     * Holds the value of one setting.
     *
     * @param from the variable, or the file and line, for messages
     */
    public record Given(String value, String from) {}

    private final Map<String, String> environment;
    private final Map<String, Given> fromFiles = new LinkedHashMap<>();
    /** A null value means that the option has its default, whatever the other settings say. */
    private final Map<String, Given> fromEvent = new LinkedHashMap<>();

    /**
     * Reads the settings.
     *
     * @param environment the environment variables; empty ones are ignored
     * @param args the whole command line, which may name a settings file
     */
    public Settings(Map<String, String> environment, Computer.Platform platform, String home, String... args) {
        this.environment = environment.entrySet().stream()
                .filter(one -> !one.getValue().isBlank())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        files(environment, platform, home, args).forEach(this::read);
        String event = named("--event", args);
        if (event != null) {
            try {
                readEvent(SavedEvents.ofUser(environment, platform, home).find(event));
            } catch (EventException e) {
                throw new CliException(ExitCode.USAGE, e.getMessage(), e);
            }
        }
        refuseFormerPassphraseFile();
    }

    /**
     * Returns the settings files of a run, the most important first. Every command waits for it, so it has no stream.
     */
    public static List<Path> files(
            Map<String, String> environment, Computer.Platform platform, String home, String... args) {
        String named = named("--config", args);
        String file = named == null ? environment.getOrDefault(FILE, "") : named;
        if (!file.isEmpty()) {
            return file.equals(NONE) ? List.of() : List.of(SystemText.path(file));
        }
        List<Path> found = new ArrayList<>();
        for (Path usual :
                List.of(IdentityFile.directory(environment, platform, home).resolve("config"), MACHINE_FILE)) {
            if (Files.isRegularFile(usual)) {
                found.add(usual);
            }
        }
        return found;
    }

    private void readEvent(EventFolder folder) {
        SavedEvent event = folder.read();
        Map.of(
                        "cluster", event.name(),
                        "bind", folder.bind(),
                        "port", Integer.toString(event.network().port()),
                        "peer", event.network().peersOption(),
                        "passphrase-file", SystemText.name(folder.passphraseFile()))
                .forEach((name, value) ->
                        fromEvent.put(name, value.isEmpty() ? null : new Given(value, "the event " + event.name())));
    }

    private static String named(String option, String... args) {
        for (int i = 0; i < args.length; i++) {
            if (args[i].equalsIgnoreCase(option) && i + 1 < args.length) {
                return args[i + 1];
            }
            if (args[i].toLowerCase(Locale.ROOT).startsWith(option + "=")) {
                return args[i].substring(args[i].indexOf('=') + 1);
            }
        }
        return null;
    }

    private void read(Path file) {
        Map<String, Given> inFile = new LinkedHashMap<>();
        int number = 0;
        try (BufferedReader lines = SavedText.lines(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                String text = line.strip();
                int equals = text.indexOf('=');
                if (text.isEmpty() || text.startsWith("#")) {
                    continue;
                }
                if (equals <= 0) {
                    throw CliException.usage(SystemText.name(file) + ", line " + number + ": '" + text
                            + "' is not a setting; write it like: cluster = hall");
                }
                String name = text.substring(0, equals)
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replaceFirst("^-+", "");
                Given given = new Given(text.substring(equals + 1).strip(), SystemText.name(file) + ", line " + number);
                inFile.merge(
                        name,
                        given,
                        (first, next) -> new Given(
                                first.value + "," + next.value, first.from)); // valid only for repeatable options
            }
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the settings in " + SystemText.name(file) + " cannot be read (" + FileTrouble.reason(e) + ")",
                    e);
        }
        inFile.forEach(fromFiles::putIfAbsent);
    }

    /**
     * Rejects unknown settings in files. A misspelt one would have no effect, and a node might look for the wrong
     * cluster. Variables are not checked, because they may belong to another program.
     */
    public void refuseUnknown(Supplier<Set<String>> known) {
        if (!fromFiles.isEmpty()) {
            Set<String> names = known.get();
            fromFiles.entrySet().stream()
                    .filter(one -> !names.contains(one.getKey()))
                    .findFirst()
                    .ifPresent(one -> {
                        throw CliException.usage(unknown(one.getKey(), one.getValue(), names));
                    });
        }
    }

    public static String unknown(String name, Given given, Set<String> names) {
        return given.from() + ": there is no setting '" + name + "'" + Spelling.suggestion(name, names);
    }

    /** Returns the option's name as a setting, for example {@code cluster}. */
    public static String name(OptionSpec option) {
        return option.longestName().replaceFirst("^-+", "");
    }

    /** Returns whether the option applies to a single run and therefore cannot be a setting. */
    public static boolean isForOnce(OptionSpec option) {
        return COMMAND_LINE_ONLY.contains(name(option));
    }

    /** Returns the setting for this option, or null if there is none. */
    public Given given(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return null;
        }
        if (option.hidden() || isForOnce(option) || OTHER_MEANING.contains(withCommand(option))) {
            return null;
        }
        String name = name(option);
        if (fromEvent.containsKey(name)) {
            return fromEvent.get(name);
        }
        Given variable = fromEnvironment(name);
        return variable != null ? variable : fromFiles.get(name);
    }

    /** If this setting were ignored, a secured cluster would start open. */
    private void refuseFormerPassphraseFile() {
        Given former = fromFiles.getOrDefault("class-file", fromEnvironment("class-file"));
        if (former != null) {
            throw CliException.usage(
                    former.from()
                            + ": this setting is now called 'passphrase-file', and its variable GAVEL_PASSPHRASE_FILE; rename it");
        }
    }

    /** The subcommands of {@code event} are named with their group, because there are two commands called join. */
    private static String withCommand(OptionSpec option) {
        CommandSpec parent = option.command().parent();
        String group = parent != null && parent.name().equals("event") ? "event " : "";
        return group + option.command().name() + " " + option.longestName();
    }

    private Given fromEnvironment(String name) {
        String variable = PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
        String value = environment.get(variable);
        return value == null ? null : new Given(value, variable);
    }

    @Override
    public String defaultValue(ArgSpec argument) {
        Given given = given(argument);
        return given == null ? null : given.value();
    }

    /** Returns all settings from the files and the environment, by name. */
    public Map<String, Given> all() {
        Map<String, Given> all = new LinkedHashMap<>();
        environment.forEach((variable, value) -> {
            if (variable.startsWith(PREFIX) && !variable.equals(FILE)) {
                String name = variable.substring(PREFIX.length())
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '-');
                all.put(name, new Given(value, variable));
            }
        });
        fromFiles.forEach(all::putIfAbsent);
        return all;
    }
}
