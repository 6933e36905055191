package org.gavel.node.runtime.launcher;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JVM options of each kind of process, and the rules by which they give way to the user's own. The rules that every
 * command passes through are plain loops, because streams and patterns take 30 ms at their first use.
 */
public final class JvmFlags {
    /** Java would wake 20 times a second to update the counters that jstat reads. */
    private static final String NO_COUNTERS = "-XX:-UsePerfData";

    /**
     * Lets many nodes share a machine, at about 50 MB each. It names the initial heap too, because a larger one among
     * the user's options would keep Java from starting.
     */
    public static final List<String> SMALL_FOOTPRINT =
            List.of("-Xms64m", "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto", NO_COUNTERS);

    /** A demo's nodes start together and have little to do, so they do not compile code that runs only at the start. */
    public static final List<String> DEMO_NODE = joined(SMALL_FOOTPRINT, "-XX:CompileThresholdScaling=4");

    /**
     * For the nodes of {@code node --nodes} and {@code bench}. Java's defaults let a node's memory grow with the
     * machine's, to over 300 MB on one with 24 GB. This heap has no limit either, but it grows only when its live data
     * does. The node keeps the optimising compiler, without which encryption is several times slower.
     */
    public static final List<String> NODE =
            List.of("-Xms64m", "-XX:MaxNewSize=20m", "-XX:+UseSerialGC", "-XX:MetaspaceSize=96m", NO_COUNTERS);

    /**
     * A short command ends before the optimising compiler could repay its work, and does not compile code that runs
     * only at the start. It keeps Java's collector, with which alone Java 17 uses the objects in a class archive.
     */
    public static final List<String> COMMAND =
            List.of("-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=4", NO_COUNTERS);

    /** For an event's background service. It does little, and nobody waits for it during a collection. */
    public static final List<String> EVENT_SERVICE = List.of(
            "-Xms12m",
            "-XX:MaxNewSize=2m",
            "-XX:MinHeapFreeRatio=20",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=10",
            NO_COUNTERS);

    /**
     * For an event's node, which shares a laptop with the window. Its heap grows with the event's size, and then has
     * room to spare, because a full collection on a slow computer is long enough to cause an election.
     */
    public static final List<String> EVENT_NODE = List.of(
            "-Xms40m",
            "-XX:NewSize=8m",
            "-XX:MinHeapFreeRatio=65",
            "-XX:MaxNewSize=20m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:MetaspaceSize=96m",
            NO_COUNTERS);

    /** A ring of 100 nodes uses up to 179 MB of the desktop app's heap. */
    private static final long WINDOW_HEAP_MB_MIN = 208;

    /** Software rendering keeps its pictures in the heap. This is enough for a screen of 3840 by 2160 pixels. */
    private static final long WINDOW_HEAP_MB_MAX = 1_024;

    /** For a node whose jar nobody replaces, so that it need not read the jar into memory first. */
    public static final String PRIVATE_JAR = "-D" + ProgramInMemory.PRIVATE_JAR + "=true";

    /** Every JVM takes options from these environment variables. */
    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final String OPTIMISES = "gavel.optimises";
    private static final String HIGHEST_COMPILER = "-XX:TieredStopAtLevel=";
    private static final String DEBUGGER = "-(agentlib:|Xrun)jdwp.*";
    private static final String HEAP_LIMIT = "-(Xmx|XX:MaxRAM|XX:MaxHeapSize).*";
    private static final String HEAP_SIZE = "-(Xm[snx]|XX:\\w*(HeapSize|NewSize|OldSize|HeapFreeRatio|RAM)).*";
    /** Matches one option in an environment variable, where quotation marks may enclose spaces. */
    private static final String OPTION = "([^\\s\"']+|\"[^\"]*\"|'[^']*')+";

    private static final String TUNING =
            "-Xm[snx].*|-XX:(Initial|Min|Max)?(RAM|Heap|New|Metaspace|Tiered).*|-XX:\\+Use\\w+GC";

    private JvmFlags() {}

    private static List<String> joined(List<String> flags, String further) {
        List<String> all = new ArrayList<>(flags);
        all.add(further);
        return List.copyOf(all);
    }

    /**
     * Returns the options of the desktop app. Its heap grows only with its live data, which depends on the size of the
     * window, so a higher limit costs an idle app no memory. The initial sizes spare the start a full collection, and
     * the optimising compiler would take a third of its processor time.
     *
     * @param affordableBytes the heap that the machine can spare, such as Java's default of a quarter of its memory
     */
    public static List<String> window(long affordableBytes) {
        long limitMb = Math.max(WINDOW_HEAP_MB_MIN, Math.min(WINDOW_HEAP_MB_MAX, affordableBytes >> 20));
        return List.of(
                "-Xms72m",
                "-Xmx" + limitMb + "m",
                "-XX:MaxNewSize=40m",
                "-XX:+UseSerialGC",
                "-XX:MinHeapFreeRatio=20",
                "-XX:MaxHeapFreeRatio=40",
                "-XX:MetaspaceSize=96m",
                "-XX:TieredStopAtLevel=1",
                NO_COUNTERS);
    }

    /** Returns the options of this JVM, from its command line and its environment. */
    public static List<String> given() {
        // Java's management classes take 40 ms to load, and the usual 'java -jar' can be recognised without them.
        if (inherited(System.getenv()).isEmpty()) {
            String[] typed = ProcessHandle.current().info().arguments().orElse(new String[0]);
            if (typed.length > 1 && typed[0].equals("-jar") && typed[1].equals(System.getProperty("java.class.path"))) {
                return List.of();
            }
        }
        return ManagementFactory.getRuntimeMXBean().getInputArguments();
    }

    /**
     * Returns the system properties on this JVM's command line. The result is empty if the JVM has other options, which
     * may be meant for this very process, or any from its environment, which a second JVM would announce again.
     */
    public static Optional<List<String>> onlyProperties() {
        if (!inherited(System.getenv()).isEmpty()) {
            return Optional.empty();
        }
        List<String> flags = new ArrayList<>(given());
        flags.remove(JvmLauncher.NATIVE_ACCESS);
        for (String flag : flags) {
            if (!flag.startsWith("-D")) {
                return Optional.empty();
            }
        }
        return Optional.of(flags);
    }

    /**
     * Returns the options on this JVM's command line, except for a debugger, whose port is taken, and its
     * {@link #describingCompiler}.
     */
    public static List<String> typed() {
        List<String> flags = new ArrayList<>(given());
        inherited(System.getenv()).forEach(flags::remove);
        flags.removeIf(flag -> flag.matches(DEBUGGER) || flag.startsWith("-D" + OPTIMISES + "="));
        return flags;
    }

    /** Returns the options that a JVM takes from this environment. */
    static List<String> inherited(Map<String, String> environment) {
        List<String> flags = new ArrayList<>();
        for (String variable : VARIABLES) {
            if (environment.containsKey(variable)) {
                options(environment.get(variable)).map(JvmFlags::unquoted).forEach(flags::add);
            }
        }
        return flags;
    }

    /**
     * Removes the options from a new JVM's environment that could keep it from starting: a debugger, whose port this
     * JVM has taken, and heap sizes if it has its own. Its command line alone would not do, because
     * {@code _JAVA_OPTIONS} overrides that. The user's heap limit stays for a process that has none.
     */
    static void removeConflicts(Map<String, String> environment, List<String> wanted) {
        for (String variable : VARIABLES) {
            if (environment.containsKey(variable)) {
                String kept = options(environment.remove(variable))
                        .filter(option -> !conflicts(unquoted(option), wanted))
                        .collect(Collectors.joining(" "));
                if (!kept.isEmpty()) {
                    environment.put(variable, kept);
                }
            }
        }
    }

    private static Stream<String> options(String variable) {
        return Pattern.compile(OPTION).matcher(variable).results().map(MatchResult::group);
    }

    private static String unquoted(String option) {
        return option.replaceAll("[\"']", "");
    }

    private static boolean conflicts(String flag, List<String> wanted) {
        if (flag.matches(HEAP_LIMIT)) {
            return limitsHeap(wanted);
        }
        return flag.matches(DEBUGGER) || flag.matches(HEAP_SIZE) && has(wanted, HEAP_SIZE);
    }

    /** Returns the options that a node adds to the user's. A user who has tuned Java gets none. */
    public static List<String> forNode(List<String> given) {
        return isTuned(given) ? List.of() : NODE;
    }

    /** Returns whether this JVM uses the optimising compiler. A launcher says so, because {@link #given} is slow. */
    public static boolean optimises() {
        String said = System.getProperty(OPTIMISES);
        return said == null ? optimises(given()) : Boolean.parseBoolean(said);
    }

    /** Of several options that choose the compiler, the last one counts. */
    static boolean optimises(List<String> flags) {
        boolean optimises = true;
        for (String flag : flags) {
            if (flag.startsWith(HIGHEST_COMPILER)) {
                optimises = flag.equals(HIGHEST_COMPILER + "4");
            }
        }
        return optimises && !flags.contains("-Xint");
    }

    /** Returns the option that tells a JVM with these options whether it {@link #optimises()}. */
    static String describingCompiler(List<String> flags) {
        return "-D" + OPTIMISES + "=" + optimises(flags);
    }

    public static boolean limitsHeap(List<String> given) {
        return has(given, HEAP_LIMIT);
    }

    /** Returns whether the user has tuned the heap, the collector or the compiler. */
    static boolean isTuned(List<String> given) {
        return has(given, TUNING);
    }

    /** Returns the wanted options without a collector or a compiler level that the given ones have chosen. */
    static List<String> beside(List<String> given, List<String> wanted) {
        List<String> left = new ArrayList<>(wanted);
        for (String chosen : given) {
            for (String flag : wanted) {
                if (isCollector(chosen) && isCollector(flag)
                        || chosen.startsWith(HIGHEST_COMPILER) && flag.startsWith(HIGHEST_COMPILER)) {
                    left.remove(flag);
                }
            }
        }
        return left;
    }

    private static boolean isCollector(String flag) {
        return flag.startsWith("-XX:+Use") && flag.endsWith("GC");
    }

    private static boolean has(List<String> flags, String pattern) {
        return flags.stream().anyMatch(Pattern.compile(pattern).asMatchPredicate());
    }
}
