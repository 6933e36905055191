package org.gavel.node.runtime.launcher;

import java.util.Properties;

/** Switches off work that Java and the libraries would do on first use, and that Gavel has no need of. */
public final class QuickStart {
    private QuickStart() {}

    /** Call it first in {@code main}, because each property is read only once. */
    public static void configure() {
        Properties properties = System.getProperties();
        // Java 17 would generate a class for each field of a message at its 16th use, which may be during a failover.
        properties.putIfAbsent("sun.reflect.inflationThreshold", "10000");
        // No option has one of these types, or is a Groovy closure.
        properties.putIfAbsent("picocli.converters.excludes", "java.sql.*,java.time.*");
        properties.putIfAbsent("picocli.disable.closures", "true");
        // Jetty would start the JMX server to find this out. It affects only padding, and is right for every heap below
        // 32 GB.
        properties.putIfAbsent("org.eclipse.jetty.util.referencesPerCacheLine", "16");
    }
}
