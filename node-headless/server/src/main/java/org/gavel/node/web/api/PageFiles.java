package org.gavel.node.web.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.gavel.node.text.language.Languages;
import org.gavel.node.web.http.Body;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.Reply;

/**
 * Holds the page's files. They are {@code index.html} and all files that it names, directly or through others, because
 * a program that runs from memory cannot list a folder of its jar.
 */
final class PageFiles {
    private static final String RESOURCES = "/org/gavel/node/web/";
    private static final String INDEX = "index.html";
    /** Lets a scanned code open the page from the browser's cache while the node in its address is dead. */
    private static final long INDEX_SECONDS = 86_400;

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");
    private static final Pattern FILE_NAME =
            Pattern.compile("(?<![\\w./-])/?([\\w./-]+\\.(?:" + String.join("|", TYPES.keySet()) + "))\\b");

    private static final Pattern DOC_COMMENT = Pattern.compile("(?ms)^ */\\*\\*.*?\\*/");

    private final Map<String, Body> bodies = new HashMap<>();
    private final Map<String, Body> indexes = new HashMap<>();
    private final Map<String, Body> catalogues = new HashMap<>();
    private final String version;

    PageFiles() {
        Map<String, byte[]> files = new TreeMap<>();
        collect(INDEX, files);
        CRC32 checksum = new CRC32();
        files.forEach((name, bytes) -> {
            checksum.update(name.getBytes(StandardCharsets.UTF_8));
            checksum.update(bytes);
        });
        for (String code : Languages.codes()) {
            byte[] catalogue = PageLanguages.catalogue(code);
            checksum.update(catalogue);
            catalogues.put(code + ".json", new Body(catalogue));
        }
        version = HexFormat.of().toHexDigits((int) checksum.getValue());
        String index = new String(files.get(INDEX), StandardCharsets.UTF_8).replace("{{version}}", version);
        Languages.codes().forEach(code -> indexes.put(code, new Body(PageLanguages.index(index, code))));
        files.put(INDEX, PageLanguages.index(index, "en"));
        files.forEach((name, bytes) -> bodies.put(name, new Body(bytes)));
    }

    private static void collect(String name, Map<String, byte[]> files) {
        byte[] bytes = files.containsKey(name) ? null : resource("page/" + name);
        if (bytes == null) {
            return;
        }
        files.put(name, name.endsWith(".js") ? withoutDocComments(bytes) : bytes);
        Matcher named = FILE_NAME.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        while (named.find()) {
            Path sibling = Path.of(name).resolveSibling(named.group(1)).normalize();
            collect(sibling.toString().replace('\\', '/'), files);
        }
    }

    /** Saves each phone a sixth of the download. The line breaks stay, so that an error names the source's line. */
    private static byte[] withoutDocComments(byte[] script) {
        return DOC_COMMENT
                .matcher(new String(script, StandardCharsets.UTF_8))
                .replaceAll(comment -> comment.group().replaceAll(".+", ""))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns one of the web package's resources, or null. */
    static byte[] resource(String name) {
        try (InputStream in = PageFiles.class.getResourceAsStream(RESOURCES + name)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String version() {
        return version;
    }

    Set<String> names() {
        return bodies.keySet();
    }

    /** Returns the index for a browser with this {@code Accept-Language} header, which may be null. */
    Reply index(String accepted, Locale event) {
        return Reply.of(200, TYPES.get("html"), indexes.get(PageLanguages.choose(accepted, event)))
                .cacheFor(INDEX_SECONDS);
    }

    /** A cached index from before an upgrade asks for another version. It gets the present files, but not to keep. */
    Reply asset(String askedVersion, String name) {
        return askedVersion.equals(version) ? file(name).immutable() : file(name);
    }

    private Reply file(String name) {
        if (catalogues.containsKey(name)) {
            return Reply.json(200, catalogues.get(name));
        }
        Body body = bodies.get(name);
        if (body == null) {
            throw new Problem(404, "not-found", "The page has no such file. Load the page again.");
        }
        return Reply.of(200, TYPES.get(name.substring(name.lastIndexOf('.') + 1)), body);
    }
}
