package org.gavel.node.system;

import com.sun.jna.Function;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.IntByReference;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restores a program's arguments on Windows. Java's launcher converts them to the system's code page, which turns other
 * letters into question marks or into similar letters. Windows keeps the original command line.
 */
final class WindowsArguments {
    private WindowsArguments() {}

    /** Returns the arguments as they were typed, or else with those characters marked that may have been lost. */
    static String[] restore(String... args) {
        if (args.length == 0) {
            return args;
        }
        try {
            return restore(args, commandLine(), NativePaths.codePage());
        } catch (LinkageError e) {
            return markLost(args); // A security policy may forbid the native library.
        }
    }

    /**
     * Prefers Java's values if the code page has every character, because Java has expanded their wildcards.
     *
     * @param typed the whole command line, which begins with the program and Java's options
     */
    static String[] restore(String[] args, List<String> typed, Charset codePage) {
        if (typed.stream().allMatch(codePage.newEncoder()::canEncode)) {
            return args;
        }
        // The first argument is a command or an option, so it arrives whole. Wildcards only add arguments.
        int earliest = Math.max(1, typed.size() - args.length);
        for (int first = earliest; first < typed.size(); first++) {
            if (typed.get(first).equals(args[0])) {
                return typed.subList(first, typed.size()).toArray(String[]::new);
            }
        }
        return markLost(args);
    }

    /** Marks every question mark as a lost character, except in a request for help. */
    static String[] markLost(String... args) {
        return Stream.of(args)
                .map(argument -> argument.matches("[-/]?\\?") ? argument : argument.replace('?', SystemText.LOST))
                .toArray(String[]::new);
    }

    /** The array that Windows allocates is small and is read once, so it is not freed. */
    private static List<String> commandLine() {
        Pointer line = systemCall("kernel32", "GetCommandLineW").invokePointer(new Object[0]);
        IntByReference count = new IntByReference();
        Pointer words = systemCall("shell32", "CommandLineToArgvW").invokePointer(new Object[] {line, count});
        return List.of(words.getWideStringArray(0, count.getValue()));
    }

    private static Function systemCall(String library, String name) {
        return Function.getFunction(library, name, Function.ALT_CONVENTION);
    }
}
