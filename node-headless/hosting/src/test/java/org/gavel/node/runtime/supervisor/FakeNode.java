package org.gavel.node.runtime.supervisor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A program that stands in for a node, with one of these behaviours. */
public enum FakeNode {
    /** Reports that it is ready, and exits with the code that it reads, or with 0 at the end of its input. */
    NODE,
    /** Reports that it is ready, and never exits. */
    STUBBORN,
    /** Exits with an error at once. */
    FAILING;

    Process start(String label) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder =
                new ProcessBuilder(java, "-cp", "target/test-classes", FakeNode.class.getName(), name(), label);
        builder.environment().remove("JAVA_TOOL_OPTIONS"); // Java would mention it on standard error.
        return builder.start();
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        FakeNode behaviour = valueOf(args[0]);
        if (behaviour == FAILING) {
            System.err.println("no network");
            System.exit(2);
        }
        System.out.println("ready " + args[1]);
        if (behaviour == STUBBORN) {
            Thread.currentThread().join();
        }
        String code = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        System.exit(code == null ? 0 : Integer.parseInt(code));
    }
}
