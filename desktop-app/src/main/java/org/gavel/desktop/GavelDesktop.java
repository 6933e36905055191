package org.gavel.desktop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.launch.DesktopOptions;
import org.gavel.desktop.launch.Display;
import org.gavel.desktop.launch.NativeCache;
import org.gavel.desktop.launch.Natives;
import org.gavel.desktop.launch.NoToolkitException;
import org.gavel.desktop.launch.SecondProcess;
import org.gavel.desktop.launch.Start;
import org.gavel.node.options.SharedOptions;
import org.gavel.node.runtime.cache.Receipt;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.launcher.NodeProgram;
import org.gavel.node.runtime.launcher.QuickStart;
import org.gavel.node.system.NativePaths;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.web.Computer;

/** The window's program. Not itself a JavaFX application class: those cannot be started from the class path. */
public final class GavelDesktop {
    private static final int USAGE = 2;

    /** These arguments end the program, so it need not copy itself first. */
    private static final Set<String> NEED_NO_WINDOW = Set.of("", "-h", "--help", "-V", "--version");

    private GavelDesktop() { }

    public static void main(String[] given) {
        Receipt.accept();
        QuickStart.configure();
        NativePaths.configure();
        String[] args = JvmLauncher.arguments(given);
        Map<String, String> environment = SystemText.environment();
        Optional<String> unfit = Natives.unsupportedReason().or(() -> Natives.outdatedSystem().filter(why -> parse(args).snapshot == null));
        Optional<String> noDisplay = Display.whyNone(environment, Computer.Platform.current());
        if (unfit.isPresent()) {
            withoutWindow(parse(args), "Cannot open a window here (" + unfit.get() + ")", "Use --demo to run the demo in the terminal, or 'gavel-node client' to bid.");
            return;
        }
        if (noDisplay.isPresent()) {
            DesktopOptions options = parse(args);
            if (options.snapshot == null) {
                withoutDisplay(options, Display.sentence(noDisplay.get()));
                return;
            }
        }
        if (SecondProcess.isWanted()) {
            if (Arrays.stream(args).anyMatch(NEED_NO_WINDOW::contains)) {
                parse(args);
            }
            // The second process reads the options and reports mistakes, so that the window need not wait for that twice.
            startAgain(args, environment);
        } else {
            SecondProcess.exitWithLauncher();
            start(parse(args), environment);
        }
    }

    /** Exits if the arguments ask for help or hold a mistake. */
    private static DesktopOptions parse(String[] args) {
        DesktopOptions options = new DesktopOptions();
        SharedOptions.parse(options, options::check, "gavel-desktop", args).ifPresent(System::exit);
        return options;
    }

    private static void startAgain(String[] args, Map<String, String> environment) {
        try {
            System.exit(SecondProcess.run(GavelDesktop.class, List.of(args)));
        } catch (IOException e) {
            System.err.println("Cannot start a separate process for the desktop app (" + e.getMessage() + "). It runs in this process instead, so it may use more memory, and "
                + "its jar must not be replaced while it is running.");
            start(parse(args), environment);
        }
    }

    private static void start(DesktopOptions options, Map<String, String> environment) {
        NativeCache.followHome();
        try {
            if (options.snapshot != null) {
                Display.renderHeadless(options.pictureSize().width(), options.pictureSize().height());
                Start.snapshot(options, environment);
            } else {
                Start.window(options, environment);
            }
        } catch (UncheckedIOException e) {
            System.err.println(e.getMessage());
            System.exit(USAGE);
        } catch (NoToolkitException e) {
            NativeCache.whyUnusable(SystemText.path(SystemText.home()), SystemText.path(System.getProperty("java.io.tmpdir"))).ifPresentOrElse(
                why -> withoutWindow(options, "Cannot open a window here", why),
                () -> withoutDisplay(options, Display.sentence(environment, e.getCause())));
        }
    }

    private static void withoutDisplay(DesktopOptions options, String why) {
        withoutWindow(options, why, "Log in to a desktop session, or use --snapshot FILE.png for a picture, --demo for the demo in the terminal, "
            + "or 'gavel-node client' to bid.");
    }

    private static void withoutWindow(DesktopOptions options, String why, String wayOut) {
        if (options.demo && options.snapshot == null) {
            System.out.println(why + ": the demo runs in the terminal.");
            NodeProgram.run("demo");
        } else {
            System.err.println(why + ". " + wayOut);
            System.exit(USAGE);
        }
    }
}
