package org.gavel.desktop.launch;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.gavel.protocol.web.Computer;

/**
 * JavaFX's native libraries, which are specific to an operating system and a processor.
 *
 * <p>The libraries for two processors of one system have the same file names, so the jar keeps each platform's in its
 * own folder. JavaFX looks first in the folder that contains its jar, so they are unpacked there.
 */
public final class Natives {
    /** The folder in the jar that has one subfolder per platform. */
    static final String FOLDER = "natives/";
    /** The supported platforms, with Java's names for the processors. */
    private static final List<String> PLATFORMS =
            List.of("linux-amd64", "linux-aarch64", "mac-x86_64", "mac-aarch64", "windows-amd64");

    /**
     * The system's own name is needed, because Linux's libraries do not run on the other systems that count as Linux.
     */
    private static final String OS_NAME = System.getProperty("os.name");

    private static final String OS_ARCH = System.getProperty("os.arch");

    /** JavaFX's library for GTK on ARM is linked against this version. Drawing without a window does not load it. */
    private static final String ARM_GLIBC_MIN = "2.38";

    private Natives() {}

    /** Returns the name of this platform, such as {@code linux-amd64}. */
    static String platform() {
        return platform(OS_NAME, OS_ARCH);
    }

    static String platform(String osName, String osArch) {
        return osName.toLowerCase(Locale.ROOT).split(" ")[0] + "-" + osArch;
    }

    /** Returns the reason why this Java cannot open a window at all, or empty if it can. */
    public static Optional<String> unsupportedReason() {
        return unsupportedReason(OS_NAME, OS_ARCH);
    }

    static Optional<String> unsupportedReason(String osName, String osArch) {
        if (PLATFORMS.contains(platform(osName, osArch))) {
            return Optional.empty();
        }
        String remedy = Computer.Platform.of(osName) == Computer.Platform.WINDOWS
                ? "; a 64-bit Java for Intel and AMD processors also works on this machine"
                : "";
        return Optional.of("the desktop app supports 64-bit Linux, macOS and Windows, but not this Java on " + osName
                + " (" + osArch + ")" + remedy);
    }

    /** Returns the reason why this system's C library is too old for a window, or empty if it is not known to be. */
    public static Optional<String> outdatedSystem() {
        return outdatedSystem(platform(), Natives::glibcVersion);
    }

    static Optional<String> outdatedSystem(String platform, Supplier<Optional<String>> glibc) {
        if (!platform.equals("linux-aarch64")) {
            return Optional.empty();
        }
        return glibc.get()
                .filter(version -> Version.parse(version).compareTo(Version.parse(ARM_GLIBC_MIN)) < 0)
                .map(version -> "on ARM the desktop app needs glibc " + ARM_GLIBC_MIN + ", but this system has "
                        + version + "; upgrade to Debian 13, a Raspberry Pi OS based on it, or Ubuntu 24.04");
    }

    /** Reads the version from the banner in the C library that this process has loaded. */
    private static Optional<String> glibcVersion() {
        try {
            Matcher library = Pattern.compile("/\\S*/libc(\\.so\\.6|-[\\d.]+so)")
                    .matcher(Files.readString(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1));
            String content =
                    library.find() ? Files.readString(Path.of(library.group()), StandardCharsets.ISO_8859_1) : "";
            return Pattern.compile("release version (\\d+\\.\\d+)")
                    .matcher(content)
                    .results()
                    .map(banner -> banner.group(1))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Unpacks one platform's libraries into a folder. It does nothing if the jar has no folder for the platform, as for
     * Windows, which has only one.
     */
    static void unpack(Path jar, String platform, Path folder) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (Enumeration<? extends ZipEntry> entries = zip.entries(); entries.hasMoreElements(); ) {
                ZipEntry entry = entries.nextElement();
                String name = entry.getName();
                if (!entry.isDirectory() && name.startsWith(FOLDER + platform + "/")) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        Files.copy(in, folder.resolve(name.substring(name.lastIndexOf('/') + 1)));
                    }
                }
            }
        }
    }
}
