package org.gavel.node.runtime.launcher;

import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.system.NativePaths;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.web.Computer;

/**
 * Starts Gavel in another JVM of the same Java.
 *
 * @param flags the options that every such JVM gets, such as the user's own or those of a class archive
 */
public record JvmLauncher(String classPath, String mainClass, List<String> flags) {
    public static final String MAIN_CLASS = "org.gavel.node.cli.GavelNode";

    /**
     * Without this, Java 24 and later warn about JavaFX, and about JNA on Windows. The same permission in the jar's
     * manifest counts only with {@code -jar}.
     */
    static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    private static final int NATIVE_ACCESS_SINCE = 24;
    /** This property says that a launcher has encoded the arguments. */
    private static final String ENCODED = "gavel.encodedArguments";
    /** This property holds the {@link #flags} of {@link #current}, one on each line, encoded. */
    private static final String NODE_FLAGS = "gavel.nodeFlags";
    /** Java loses non-ASCII arguments without a locale. On Windows it drops quotation marks and expands wildcards. */
    private static final String UNSAFE = "%+\"*?";

    /** Returns a launcher for the jar or the classes of this process. */
    public static JvmLauncher current() {
        return of(System.getProperty("java.class.path"))
                .withFlags(decode(System.getProperty(NODE_FLAGS, "")).lines().toList());
    }

    /** Returns a launcher for another jar. */
    public static JvmLauncher of(String classPath) {
        return new JvmLauncher(classPath, MAIN_CLASS, List.of());
    }

    public JvmLauncher withFlags(List<String> others) {
        return new JvmLauncher(classPath, mainClass, others);
    }

    /** Returns the option that makes a JVM give these options to the nodes that it starts in turn. */
    public static String forItsNodes(List<String> flags) {
        return "-D" + NODE_FLAGS + "=" + encode(String.join("\n", flags));
    }

    /** Returns the file of an installed package that started this process, or null if {@code java} did. */
    public static String installedCommand() {
        return System.getProperty("jpackage.app-path");
    }

    /** Returns the path of the {@code java} command. */
    public static String java() {
        String name = Computer.Platform.current() == Computer.Platform.WINDOWS ? "java.exe" : "java";
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** Versions that need no permission start more slowly with it, because it changes their archived modules. */
    static List<String> permissions(int java) {
        return java >= NATIVE_ACCESS_SINCE ? List.of(NATIVE_ACCESS) : List.of();
    }

    /** Returns the command line with these further options and arguments. */
    public List<String> command(List<String> furtherFlags, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(java()));
        command.addAll(permissions(Runtime.version().feature()));
        command.addAll(flags);
        command.addAll(furtherFlags);
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return command;
    }

    /**
     * Prepares a process, which must read its arguments with {@link #arguments}.
     *
     * @param wanted the {@link JvmFlags} of its kind, which leave the user's choice of collector and compiler alone
     */
    public ProcessBuilder process(List<String> wanted, List<String> arguments) {
        List<String> chosen = new ArrayList<>(JvmFlags.inherited(System.getenv()));
        chosen.addAll(flags);
        List<String> further = new ArrayList<>(JvmFlags.beside(chosen, wanted));
        chosen.addAll(further);
        further.add(JvmFlags.describingCompiler(chosen));
        further.add("-D" + ENCODED + "=true");
        List<String> encoded = new ArrayList<>();
        for (String argument : arguments) {
            encoded.add(encode(argument));
        }
        ProcessBuilder process = new ProcessBuilder(command(further, encoded));
        JvmFlags.removeConflicts(process.environment(), wanted);
        return process;
    }

    /** Prepares a process that outlives this one and its terminal, and runs in the given folder. */
    public ProcessBuilder detached(List<String> wanted, List<String> arguments, Path folder) {
        String found = Stream.of(classPath.split(File.pathSeparator))
                .map(entry -> seenFrom(folder, new File(entry).getAbsolutePath()))
                .collect(Collectors.joining(File.pathSeparator));
        ProcessBuilder process = new JvmLauncher(found, mainClass, flags).process(wanted, arguments);
        if (Computer.Platform.current() != Computer.Platform.WINDOWS) {
            Stream.of("/usr/bin/setsid", "/usr/bin/nohup")
                    .filter(prefix -> Files.isExecutable(Path.of(prefix)))
                    .findFirst()
                    .ifPresent(prefix -> process.command().add(0, prefix));
        }
        return process.directory(folder.toFile());
    }

    /** A relative path leaves out the name of the user's profile, which Java may be unable to pass on. */
    private static String seenFrom(Path folder, String absolute) {
        boolean isRelativeBetter = !NativePaths.isUsable(absolute)
                && absolute.startsWith(String.valueOf(folder.getRoot()))
                && !SystemText.hasLostCharacters(absolute);
        return isRelativeBetter ? folder.relativize(Path.of(absolute)).toString() : absolute;
    }

    /**
     * Starts a process. Its standard input stays open, so that its end tells the process that this one has exited.
     *
     * @param secret a line for the standard input, where other users cannot see it, or null for none
     */
    public static Process start(ProcessBuilder prepared, String secret) throws IOException {
        Process process = prepared.start();
        if (secret != null) {
            process.getOutputStream().write((secret + "\n").getBytes(StandardCharsets.ISO_8859_1));
            process.getOutputStream().flush();
        }
        return process;
    }

    /** Restores the arguments of {@code main} as a launcher was given them, or else as the user typed them. */
    public static String[] arguments(String... given) {
        return Boolean.getBoolean(ENCODED)
                ? Stream.of(given).map(JvmLauncher::decode).toArray(String[]::new)
                : SystemText.arguments(given);
    }

    /** Encodes a text so that it survives the command line of any system. */
    public static String encode(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (each < ' ' || each > '~' || UNSAFE.indexOf(each) >= 0) {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(each));
            } else {
                encoded.append((char) each);
            }
        }
        return encoded.toString();
    }

    public static String decode(String encoded) {
        return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
    }
}
