package org.gavel.node.tools.processes;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The program that runs now, to be started once more: its Java, its class path.
 *
 * @param java      the {@code java} command
 * @param classPath a jar, or many entries
 * @param mainClass of the node program
 */
public record OwnProgram(String java, String classPath, String mainClass) {
    public static final String MAIN_CLASS = "org.gavel.node.cli.GavelNode";
    /** Whose options every Java takes over from its surroundings. */
    private static final List<String> OPTION_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern DEBUGGER = Pattern.compile("-(agentlib:|Xrun)jdwp\\S*");

    /** The file of an installed package that started this process; null if {@code java} did. */
    public static String launcher() {
        return System.getProperty("jpackage.app-path");
    }

    /** The very jar, or classes, of this process. */
    public static OwnProgram current() {
        return of(System.getProperty("java.class.path"));
    }

    /** Another jar under the same Java. */
    public static OwnProgram of(String classPath) {
        String java = Path.of(System.getProperty("java.home"), "bin", File.separatorChar == '\\' ? "java.exe" : "java").toString();
        return new OwnProgram(java, classPath, MAIN_CLASS);
    }

    /** The command line that runs it with these arguments. */
    public List<String> command(List<String> jvmFlags, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java);
        command.addAll(jvmFlags);
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return command;
    }

    /** What this process's Java was told, by its command line or its surroundings. */
    public static List<String> machineFlags() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments();
    }

    /** Returns the options on this Java's command line, except for a debugger, whose port is taken. */
    static List<String> commandLineFlags() {
        List<String> flags = new ArrayList<>(machineFlags());
        inheritedFlags(System.getenv()).forEach(flags::remove);
        flags.removeIf(DEBUGGER.asMatchPredicate());
        return flags;
    }

    /** What a process that this one starts is told by its surroundings, beside its own command line. */
    public static List<String> inheritedFlags(Map<String, String> environment) {
        return OPTION_VARIABLES.stream().filter(environment::containsKey).flatMap(variable -> Stream.of(environment.get(variable).strip().split("\\s+"))).toList();
    }

    /** Ready to be started, in these surroundings; but a debugger's port is taken by this process, and a second one that wants it ends at once. */
    public static ProcessBuilder process(List<String> command) {
        ProcessBuilder process = new ProcessBuilder(command);
        for (String variable : OPTION_VARIABLES) {
            process.environment().computeIfPresent(variable, (name, options) -> DEBUGGER.matcher(options).replaceAll(""));
        }
        return process;
    }
}
