package org.gavel.node.runtime.launcher;

import com.google.gson.Gson;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import org.gavel.protocol.host.disk.FileNames;
import org.slf4j.LoggerFactory;

/**
 * Restricts Java's optimising compiler to a node's hot methods, and leaves the rest to the quick compiler. Otherwise
 * each change of load or role makes it discard and recompile the event loop, with everything that it has inlined there.
 * That takes seconds of processor time, just when a failover needs the processor.
 */
public final class HotMethods {
    /** These methods loop over bytes, or have intrinsics that the quick compiler lacks. No role changes their path. */
    static final List<String> PATTERNS = List.of(
            "org/gavel/protocol/wire/Checksum64.*",
            "org/gavel/protocol/wire/LogEntry.*",
            "org/gavel/protocol/auction/JsonBytes.*",
            "org/gavel/protocol/auction/FlatJsonReader.*",
            "org/gavel/protocol/auction/FlatJsonWriter.*",
            "java/nio/HeapByteBuffer.*",
            "java/util/Arrays.copyOf*",
            "java/lang/String*.*",
            "com/sun/crypto/provider/*.*",
            "sun/security/provider/*.*");

    private HotMethods() {}

    /** Restricts the compiler on another thread, unless the user has chosen the compilers. */
    public static void restrictCompiler() {
        Thread thread = new Thread(HotMethods::restrictUnlessChosen, "compiler-directives");
        thread.setDaemon(true);
        thread.start();
    }

    private static void restrictUnlessChosen() {
        try {
            if (!JvmFlags.choosesCompilers(JvmFlags.given())) {
                addDirectives();
            }
        } catch (IOException | JMException e) {
            LoggerFactory.getLogger(HotMethods.class).info("Java keeps its default compilers: {}", e.toString());
        }
    }

    /** Java reads directives only from a file. */
    static void addDirectives() throws IOException, JMException {
        Path file = Files.createTempFile("gavel-compiler", ".json");
        try {
            Files.writeString(file, new Gson().toJson(List.of(directive(PATTERNS, false), directive("*.*", true))));
            diagnosticCommand("compilerDirectivesAdd", "\"" + file + "\"");
        } finally {
            FileNames.delete(file);
        }
    }

    private static Map<String, Object> directive(Object match, boolean excluded) {
        return Map.of("match", match, "c2", Map.of("Exclude", excluded));
    }

    static String diagnosticCommand(String name, String... arguments) throws JMException {
        ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
        boolean none = arguments.length == 0;
        return (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        commands,
                        name,
                        none ? null : new Object[] {arguments},
                        none ? null : new String[] {String[].class.getName()});
    }
}
