package org.gavel.node.cli.releases;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Lists what a build declares, by reflection. A list has headings, each followed by its indented members. */
final class Declarations {
    static final String OPTIONS = "options.txt";
    static final String SIGNATURES = "java-client.txt";

    private static final Pattern OWN_TYPE = Pattern.compile("org\\.gavel\\.[\\w.$]+");
    /** The manual names these classes. All other types are reached through their signatures. */
    private static final List<String> CLIENT = List.of(
            "org.gavel.node.client.GavelClient",
            "org.gavel.node.cli.IdentityKeyFile",
            "org.gavel.protocol.client.NoClusterException",
            "org.gavel.protocol.client.RefusedException",
            "org.gavel.protocol.client.NoAnswerException");

    private Declarations() {}

    /** Loads Gavel's classes from a jar, and the libraries from the tests' class path. */
    static ClassLoader loader(Path jar) throws IOException {
        ClassLoader libraries = new ClassLoader(Declarations.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("org.gavel.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        return new URLClassLoader(new URL[] {jar.toUri().toURL()}, libraries);
    }

    static List<String> options(ClassLoader build) throws ReflectiveOperationException {
        Method commands = Stream.of(
                        build.loadClass("org.gavel.node.cli.GavelNode").getDeclaredMethods())
                .filter(method -> method.getName().equals("commands"))
                .findFirst()
                .orElseThrow();
        commands.setAccessible(true);
        Constructor<?> constructor = commands.getParameterTypes()[0].getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        Object context = constructor.newInstance(Stream.of(constructor.getParameterTypes())
                .map(Declarations::placeholder)
                .toArray());
        CommandLine program = new CommandLine(context);
        ((List<?>) commands.invoke(null, context)).forEach(program::addSubcommand);
        List<String> lines = new ArrayList<>();
        addOptions("gavel-node", program.getCommandSpec(), lines);
        return lines;
    }

    private static Object placeholder(Class<?> type) {
        if (type == Map.class) {
            return Map.of();
        }
        if (type.isInterface()) {
            return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> null);
        }
        return type == boolean.class ? Boolean.FALSE : null;
    }

    /** Leaves out hidden commands, which only the project's own tools start. Hidden options are listed. */
    private static void addOptions(String name, CommandSpec command, List<String> lines) {
        if (command.usageMessage().hidden()) {
            return;
        }
        lines.add(name);
        Stream.concat(command.optionsMap().keySet().stream(), command.negatedOptionsMap().keySet().stream())
                .sorted()
                .forEach(option -> lines.add("  " + option));
        new TreeMap<>(command.subcommands())
                .forEach((word, subcommand) -> addOptions(name + " " + word, subcommand.getCommandSpec(), lines));
    }

    static List<String> clientSignatures(ClassLoader build) throws ClassNotFoundException {
        Map<String, List<String>> types = new TreeMap<>();
        Deque<String> pending = new ArrayDeque<>(CLIENT);
        while (!pending.isEmpty()) {
            String name = pending.remove();
            Class<?> type = build.loadClass(name);
            if (!types.containsKey(name) && Modifier.isPublic(type.getModifiers())) {
                types.put(name, members(type));
                OWN_TYPE.matcher(types.get(name).toString()).results().forEach(match -> pending.add(match.group()));
            }
        }
        List<String> lines = new ArrayList<>();
        types.forEach((name, members) -> {
            lines.add(name);
            members.forEach(member -> lines.add("  " + member));
        });
        return lines;
    }

    /** Returns the public members of a type, with those that it inherits from Gavel's types. */
    static List<String> members(Class<?> type) {
        List<String> members = new ArrayList<>();
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(parent -> parent != Object.class && Modifier.isPublic(parent.getModifiers()))
                .forEach(parent -> members.add("is " + parent.getName()));
        Stream.of(type.getConstructors())
                .forEach(constructor -> members.add("new" + parameters(constructor.getGenericParameterTypes())));
        Stream.of(type.getFields())
                .forEach(field -> members.add(member(field.getModifiers(), field.getGenericType(), field.getName())));
        Stream.of(type.getMethods())
                .filter(method -> method.getDeclaringClass().getName().startsWith("org.gavel."))
                .filter(method -> !List.of("equals", "hashCode", "toString").contains(method.getName()))
                .forEach(method ->
                        members.add(member(method.getModifiers(), method.getGenericReturnType(), method.getName())
                                + parameters(method.getGenericParameterTypes())));
        return members.stream()
                .map(member -> member.replaceAll("\\bjava\\.([a-z]+\\.)+", ""))
                .distinct()
                .sorted()
                .toList();
    }

    private static String member(int modifiers, Type type, String name) {
        return (Modifier.isStatic(modifiers) ? "static " : "") + type.getTypeName() + " " + name;
    }

    private static String parameters(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", ", "(", ")"));
    }
}
