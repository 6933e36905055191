package org.gavel.node.verification.lab;

import java.util.List;
import org.gavel.node.runtime.launcher.JvmLauncher;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The entry point of the network lab. The script {@code node-headless/lab/run} starts its command {@code lab}, which in
 * turn starts {@code lab-client} on two hosts. The class path consists of the test classes and the node's jar.
 */
public final class LabMain {
    private LabMain() {}

    public static void main(String[] args) {
        CommandLine commands = new CommandLine(CommandSpec.create().name("run"))
                .addSubcommand(new LabCommand(System.out::println))
                .addSubcommand(new LabClientCommand(System.out::println, System.in))
                .addSubcommand(new LabLoadCommand(System.in));
        System.exit(commands.execute(args));
    }

    /** Returns the program that the nodes run: the jar under test, without the test classes. */
    static JvmLauncher nodeProgram() {
        return JvmLauncher.of(System.getProperty("gavel.nodeJar"));
    }

    /** Returns this program, for starting a {@code lab-client} or {@code lab-load}. */
    static JvmLauncher clientProgram() {
        return new JvmLauncher(JvmLauncher.current().classPath(), LabMain.class.getName(), List.of());
    }
}
