package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.gavel.desktop.testing.OwnProcess;
import org.gavel.testing.Eventually;

/** One of the {@link Machines} with a screen of its own, on which a volunteer uses the app with mouse and keyboard. */
final class Laptop {

    /** A button further down is out of sight, so the mouse wheel is turned. */
    private static final int LOWEST_PX = 755;

    private final Machines machines;
    private final int number;
    private final Path screenFile;
    private Terminal app;

    Laptop(Machines machines, int number) {
        this.machines = machines;
        this.number = number;
        screenFile = machines.folder(number).resolve("screen.txt");
    }

    /** Starts the display, which listens only inside the machine's namespace, and then the app. */
    void switchOn() throws IOException, URISyntaxException {
        Files.deleteIfExists(screenFile);
        turnOffAnimations();
        app = machines.type(number, "Xvfb -displayfd 1 -screen 0 1366x768x24 -nolisten tcp -nolisten unix -noreset");
        await("the display", () -> app.output().contains("\n"));
        app = machines.type(number, "openbox --sm-disable --startup 'echo ready'");
        await("the window manager", () -> app.output().contains("ready"));
        Path observer = Path.of(ReadableDesktop.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        app = machines.type(
                number,
                "%s='%s' '%s' -XX:TieredStopAtLevel=1 -Duser.home=\"$HOME\" -Djava.io.tmpdir=\"$TMPDIR\" -cp '%s' %s"
                        .formatted(
                                ReadableDesktop.VARIABLE,
                                screenFile,
                                OwnProcess.java(),
                                System.getProperty("gavel.desktopJar") + File.pathSeparator + observer,
                                ReadableDesktop.class.getName()));
    }

    /** GTK's file chooser slides in the field for a path, and drops the keys that arrive before its first frame. */
    private void turnOffAnimations() throws IOException {
        Path folder = Files.createDirectories(machines.home(number).resolve(".config/gtk-3.0"));
        Files.write(folder.resolve("settings.ini"), List.of("[Settings]", "gtk-enable-animations=false"));
    }

    List<String> screen() throws IOException {
        return Files.exists(screenFile) ? Files.readAllLines(screenFile) : List.of();
    }

    /** Waits until a text on the screen matches, and returns it. */
    String read(String pattern) {
        return find("a text like " + pattern, line -> line.split("\t")[0].matches(pattern))
                .split("\t")[0];
    }

    void awaitText(String text) {
        find(text, line -> line.contains(text));
    }

    void awaitGone(String text) {
        await(
                "the end of " + text,
                () -> Files.exists(screenFile) && screen().stream().noneMatch(line -> line.contains(text)));
    }

    void awaitFocus(String id) {
        find("the focus on " + id, (ReadableDesktop.FOCUS + id)::equals);
    }

    /** Dialogs are drawn last, so of several matching lines the last one is in front. */
    private String find(String what, Predicate<String> wanted) {
        String[] found = new String[1];
        await(what, () -> {
            found[0] = screen().stream().filter(wanted).reduce(null, (earlier, later) -> later);
            return found[0] != null;
        });
        return found[0];
    }

    /** Clicks a button, once it can be pressed. The pointer moves again for as long as the button does. */
    void click(String text) throws IOException, InterruptedException {
        Predicate<String> button = line -> line.startsWith(text + "\t");
        String aimed = "";
        for (String line = find("the button " + text, button); !line.equals(aimed); line = find(text, button)) {
            aimed = line;
            String place = line.split("\t")[1];
            if (Integer.parseInt(place.split(" ")[1]) > LOWEST_PX) {
                xdotool("mousemove 600 400 click --repeat 2 5");
                aimed = "";
            }
            xdotool("mousemove " + place);
            Files.delete(screenFile);
        }
        xdotool("click 1");
    }

    /** Types a text, in which a tab stands for that key. */
    void type(String text) throws IOException, InterruptedException {
        xdotool("type '" + text + "'");
    }

    /** Replaces the text of the field with this ID. */
    void fill(String id, String text) throws IOException, InterruptedException {
        click("#" + id);
        awaitFocus(id);
        press("ctrl+a");
        type(text);
    }

    void enter(String text) throws IOException, InterruptedException {
        type(text);
        press("Return");
    }

    void press(String key) throws IOException, InterruptedException {
        xdotool("key " + key);
    }

    /** Picks a file in the system's dialog with this title. */
    void chooseFile(String dialog, Path file) throws IOException, InterruptedException {
        answerChooser(dialog, file, "ctrl+l", "alt+o");
    }

    /** Names a new file in the system's dialog with this title. */
    void saveFile(String dialog, Path file) throws IOException, InterruptedException {
        answerChooser(dialog, file, "ctrl+a", "alt+s");
    }

    private void answerChooser(String dialog, Path file, String firstKey, String lastKey)
            throws IOException, InterruptedException {
        String window = " --onlyvisible --name '" + dialog + "'";
        xdotool("search --sync" + window + " windowactivate --sync");
        press(firstKey);
        type(file.toString());
        // GTK ignores its button until it has listed the folder. The key means nothing to the app, if it arrives too
        // late.
        await("the end of the dialog", () -> {
            press(lastKey);
            return machines.run(number, "xdotool search" + window).shell().exitValue() != 0;
        });
    }

    private void xdotool(String arguments) throws IOException, InterruptedException {
        Terminal tool = machines.run(number, "xdotool " + arguments);
        assertThat(tool.shell().exitValue()).as("%s", tool).isZero();
    }

    /** Closes the window, and checks that the app has had no error. */
    void quit() throws IOException, InterruptedException {
        press("ctrl+q");
        await("the app's end", () -> !app.shell().isAlive());
        assertThat(app.output()).doesNotContain("Exception");
    }

    private void await(String what, Callable<Boolean> condition) {
        Eventually.SLOWLY.holds(() -> "laptop " + number + " shows " + what + ": " + describe(), condition);
    }

    private String describe() {
        try {
            return String.join(" | ", screen()) + "\n" + app;
        } catch (IOException e) {
            return e.toString();
        }
    }
}
