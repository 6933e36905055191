package org.gavel.node.event;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.runtime.storage.NodeFolders;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;

/**
 * Finds the events that this user has hosted or joined on this computer, and names new ones. Computers that share a
 * home folder each have their own folder of an event.
 */
public final class SavedEvents {
    private static final int SLUG_CHARS_MAX = 30;
    /** These cannot be mistaken for each other. */
    private static final String SUFFIX_LETTERS = "abcdefghjkmnpqrstuvwxyz23456789";

    private static final int SUFFIX_CHARS = 4;
    private static final Pattern NAME =
            Pattern.compile("[a-z0-9-]{1," + SLUG_CHARS_MAX + "}-[a-z0-9]{" + SUFFIX_CHARS + "}");

    /** So many characters of a machine ID tell the computers of one event apart. */
    private static final int MACHINE_CHARS = 8;

    private final Path root;
    private final Supplier<String> machine;

    /** @param machine gives this machine's ID, which may have to be stored, and so is asked for only when needed */
    SavedEvents(Path root, Supplier<String> machine) {
        this.root = root;
        this.machine = machine;
    }

    String machine() {
        return machine.get();
    }

    /** Returns the events that lie beside the user's default data folders. */
    public static SavedEvents ofUser(Map<String, String> environment, Computer.Platform platform, String home) {
        return new SavedEvents(
                NodeFolders.ofPerson(environment, platform, home).folder().resolve("events"),
                () -> NodeFolders.machine(environment, platform, home));
    }

    /** Returns a new cluster name for a title. Its random end keeps this year's event apart from last year's. */
    static String newName(String title) {
        String slug = Normalizer.normalize(title, Normalizer.Form.NFD)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\p{M}'’]", "")
                .replaceAll("[^a-z0-9]+", "-");
        slug = slug.substring(0, Math.min(slug.length(), SLUG_CHARS_MAX)).replaceAll("^-|-$", "");
        return (slug.isEmpty() ? "event" : slug) + "-" + newSuffix();
    }

    /** Returns an unused name for an event that is restored from a backup of this one. */
    String restoredName(String ancestor) {
        String name;
        do {
            name = RestoredName.of(ancestor, newSuffix());
        } while (name.equals(ancestor) || Files.exists(root.resolve(name)));
        return name;
    }

    private static String newSuffix() {
        StringBuilder suffix = new StringBuilder();
        new SecureRandom()
                .ints(SUFFIX_CHARS, 0, SUFFIX_LETTERS.length())
                .forEach(index -> suffix.append(SUFFIX_LETTERS.charAt(index)));
        return suffix.toString();
    }

    /** Returns true if an event can have this name. Any other name from the network must not become a path. */
    static boolean isName(String name) {
        return NAME.matcher(RestoredName.original(name)).matches();
    }

    /** Returns the folder of the event with this cluster name, if this computer knows one. */
    public Optional<EventFolder> named(String name) {
        return isName(name) && root.isAbsolute()
                ? Optional.of(folder(name)).filter(EventFolder::exists)
                : Optional.empty();
    }

    /** Returns this computer's folder for an event, which need not exist yet. */
    EventFolder folder(String name) {
        if (!root.isAbsolute()) {
            throw new EventException(
                    EventException.Kind.LOCAL, "This user has no home folder to keep an event in. Set HOME to one.");
        }
        List<EventFolder> own = folders(message -> {}).stream()
                .filter(folder -> folder.name().equals(name) && !folder.isOfAnotherComputer())
                .toList();
        return own.stream()
                .filter(EventFolder::exists)
                .findFirst()
                .or(() -> own.stream().findFirst())
                .orElseGet(() -> unusedFolder(name));
    }

    /** The first computer's folder has the event's name. */
    private EventFolder unusedFolder(String name) {
        Path path = root.resolve(name);
        for (String suffix = ""; Files.exists(path); suffix += "x") {
            path = root.resolve(name + EventFolder.COMPUTER_SEPARATOR + shortMachine() + suffix);
        }
        return new EventFolder(path, this);
    }

    private String shortMachine() {
        String id = machine().replaceAll("[^a-z0-9]", "");
        return id.substring(0, Math.min(id.length(), MACHINE_CHARS));
    }

    /** Returns a readable copy of each event that only other computers have here. It is the one that was used last. */
    public List<EventFolder> ofOtherComputers() {
        Map<String, EventFolder> latest = new TreeMap<>();
        for (EventFolder folder : folders(message -> {})) {
            if (folder.isOfAnotherComputer() && named(folder.name()).isEmpty() && lastUsedMs(folder) >= 0) {
                latest.merge(
                        folder.name(), folder, BinaryOperator.maxBy(Comparator.comparing(SavedEvents::lastUsedMs)));
            }
        }
        return List.copyOf(latest.values());
    }

    /** Returns -1 if the folder holds no readable event. */
    private static long lastUsedMs(EventFolder folder) {
        try {
            return folder.read().lastUsedMs();
        } catch (EventException e) {
            return -1;
        }
    }

    /**
     * Returns the events, the one that was used last first.
     *
     * @param onUnreadable receives a message for each event that is left out
     */
    public List<SavedEvent> all(Consumer<String> onUnreadable) {
        List<SavedEvent> events = new ArrayList<>();
        for (String name : names(onUnreadable)) {
            try {
                named(name).map(EventFolder::read).ifPresent(events::add);
            } catch (EventException e) {
                onUnreadable.accept(e.getMessage());
            }
        }
        events.sort(Comparator.comparingLong(SavedEvent::lastUsedMs).reversed());
        return events;
    }

    /** Returns the names of the other events with the same original, or that original, whose data this computer has. */
    public List<String> otherVersionsOf(String name) {
        return names(message -> {}).stream()
                .filter(other -> !other.equals(name)
                        && named(other).filter(EventFolder::hasCopies).isPresent())
                .filter(other -> RestoredName.original(other).equals(RestoredName.original(name)))
                .toList();
    }

    private List<String> names(Consumer<String> onUnreadable) {
        return folders(onUnreadable).stream().map(EventFolder::name).distinct().toList();
    }

    /** Returns the folders of all computers. */
    List<EventFolder> folders(Consumer<String> onUnreadable) {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(root)) {
            return folders.sorted()
                    .map(path -> new EventFolder(path, this))
                    .filter(folder -> isName(folder.name()))
                    .toList();
        } catch (IOException e) {
            onUnreadable.accept(
                    "The events in " + SystemText.name(root) + " cannot be listed (" + FileTrouble.reason(e) + ").");
            return List.of();
        }
    }

    /** Returns the folder of the event that a user means by its name or its title. */
    public EventFolder find(String typed) {
        return named(typed.strip().toLowerCase(Locale.ROOT)).orElseGet(() -> {
            List<SavedEvent> all = all(message -> {});
            List<SavedEvent> fitting = Names.find(typed, all, one -> Stream.of(one.title()));
            if (fitting.size() == 1) {
                return folder(fitting.get(0).name());
            }
            throw new EventException(
                    EventException.Kind.LOCAL,
                    ofAnotherComputer(typed)
                            .map(SavedEvents::notOurs)
                            .orElseGet(() -> notFound(PlainText.line(typed), fitting, all)));
        });
    }

    /** Finds a folder like {@link #find}, or else another computer's, which the user says was moved here. */
    public EventFolder findMoved(String typed) {
        return ofAnotherComputer(typed).orElseGet(() -> find(typed));
    }

    /** Returns nothing if the user may mean one of this computer's own events. */
    private Optional<EventFolder> ofAnotherComputer(String typed) {
        boolean mayBeOwn = !Names.find(typed, all(message -> {}), one -> Stream.of(one.name(), one.title()))
                .isEmpty();
        List<EventFolder> fitting = mayBeOwn
                ? List.of()
                : Names.find(
                        typed,
                        ofOtherComputers(),
                        one -> Stream.of(one.name(), one.read().title()));
        return fitting.size() == 1 ? Optional.of(fitting.get(0)) : Optional.empty();
    }

    /** Says whose copy a folder is, and how this computer can take part. */
    public static String notOurs(EventFolder folder) {
        return "This computer has not joined '" + PlainText.line(folder.read().title()) + "'. The copy in your home"
                + " folder belongs to " + folder.otherComputer() + ". Run this command there, or run"
                + " 'gavel-node event join " + folder.name() + "' here. If you have moved that computer's files here,"
                + " run 'gavel-node event resume " + folder.name() + " --moved'.";
    }

    private static String notFound(String typed, List<SavedEvent> fitting, List<SavedEvent> all) {
        if (!fitting.isEmpty()) {
            return "Several events have the title '" + typed + "'. Name one of " + labels(fitting) + ".";
        }
        return "This computer knows no event '" + typed + "'. "
                + (all.isEmpty() ? "Create or join one first." : "Join it first, or name one of " + labels(all) + ".");
    }

    private static String labels(List<SavedEvent> events) {
        return events.stream().map(event -> label(event.title(), event.name())).collect(Collectors.joining(", "));
    }

    /** Describes an event in a list from which the user may type either the title or the name. */
    static String label(String title, String name) {
        return "'" + PlainText.line(title) + "' (" + name + ")";
    }
}
