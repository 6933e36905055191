import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Properties;

/**
 * Writes the notice that names the build of a package's Java runtime, its source and our changes. The arguments are the
 * JDK's folder, the notice's file, and the launchers that UseUtf8.java changes.
 */
final class RuntimeNotice {
    private static final String BUILD =
            """
            This package includes modules and launchers of OpenJDK %s, built by %s.
            They are under the GNU General Public License, version 2, with the Classpath Exception. The runtime's
            folder "legal" has the texts. They were assembled with jpackage, which removed debugging information.

            The source code of this version is at https://github.com/openjdk/jdk%su, under the tag jdk-%s-ga.
            %s
            """;
    private static final String CHANGES =
            """

            On %s, Gavel's build changed these files: %s.
            It set activeCodePage to UTF-8 in each manifest, wrote the manifest's empty elements in their short form,
            and removed any signature and checksum. The program that did this is UseUtf8.java, beside this notice.
            """;

    private RuntimeNotice() {}

    public static void main(String[] arguments) throws IOException {
        Properties release = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of(arguments[0], "release"))) {
            release.load(file);
        }
        release.replaceAll((key, value) -> value.toString().replace("\"", ""));
        String version = release.getProperty("JAVA_VERSION");
        String maker = release.getProperty("IMPLEMENTOR", "an unnamed maker");
        String build = release.getProperty("JAVA_RUNTIME_VERSION", version);
        String feature = version.split("\\.")[0];
        String name = release.containsKey("IMPLEMENTOR_VERSION") ? " as " + release.get("IMPLEMENTOR_VERSION") : "";
        List<String> changed = List.of(arguments).subList(2, arguments.length);
        Files.writeString(
                Path.of(arguments[1]),
                BUILD.formatted(build, maker + name, feature, version, makersSource(maker, feature))
                        + (changed.isEmpty() ? "" : CHANGES.formatted(LocalDate.now(), String.join(", ", changed))));
    }

    private static String makersSource(String maker, String feature) {
        if (maker.startsWith("Azul")) {
            return "Azul supplies the source of this very build on request, at azul_openjdk@azul.com.";
        }
        return maker.equals("Debian") || maker.equals("Ubuntu")
                ? "The source of this very build is " + maker + "'s source package openjdk-" + feature + "."
                : "The source of this very build, with any changes of its maker, is available from that maker.";
    }
}
