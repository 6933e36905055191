package org.gavel.node.tools.processes;

import java.util.List;
import java.util.regex.Pattern;
import org.gavel.node.runtime.launcher.ProgramInMemory;

/** How a node's virtual machine is started. */
public final class JvmFlags {
    /**
     * Many nodes on one machine: little memory, a quick start, only the quick compiler. About 50 MB a node. The first size of the heap is named, too:
     * one that the surroundings ask for, and that is larger than the last, would end the node at its start.
     */
    public static final List<String> SMALL_FOOTPRINT = List.of("-Xms64m", "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto",
        "-XX:-UsePerfData");

    /**
     * Speed: all compilers, and a heap of fixed size whose young part is large enough that what a bid leaves behind dies in it. The serial
     * collector, since the two cores of a small machine have better things to do than to collect in parallel.
     */
    public static final List<String> FULL_SPEED = List.of("-Xms256m", "-Xmx256m", "-Xmn128m", "-XX:+UseSerialGC", "-XX:-UsePerfData");

    /**
     * For a node that serves the bidding page. Java's defaults let its memory grow with the machine's, to over 300 MB on
     * one with 24 GB. This heap has no limit either, but it grows only when its live data does.
     */
    public static final List<String> WEB_NODE = List.of("-Xms64m", "-XX:MaxNewSize=20m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
        "-XX:MetaspaceSize=96m");

    /** For a node whose jar nobody replaces, so that it need not read the jar into memory first. */
    public static final String PRIVATE_JAR = "-D" + ProgramInMemory.PRIVATE_JAR + "=true";

    private static final Pattern TUNING = Pattern.compile("-Xm[snx].*|-XX:(Initial|Min|Max)?(RAM|Heap|New|Metaspace|Tiered).*|-XX:\\+Use\\w+GC");
    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC");

    private JvmFlags() { }

    /** Returns the wanted flags, or none if the given ones show that the user has tuned the heap or the compiler. */
    static List<String> unlessTuned(List<String> given, List<String> wanted) {
        return given.stream().anyMatch(TUNING.asMatchPredicate()) ? List.of() : wanted;
    }

    /**
     * The wanted flags, less a collector if one is chosen already: Java does not start with two.
     *
     * @param given to every Java of these surroundings, as {@code JAVA_TOOL_OPTIONS} does
     */
    public static List<String> beside(List<String> given, List<String> wanted) {
        boolean chosen = given.stream().anyMatch(COLLECTOR.asMatchPredicate());
        return wanted.stream().filter(flag -> !chosen || !COLLECTOR.matcher(flag).matches()).toList();
    }
}
