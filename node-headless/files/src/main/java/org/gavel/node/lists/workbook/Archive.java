package org.gavel.node.lists.workbook;

import java.io.IOException;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamException;

/** Opens the parts of a workbook, and counts what is taken from them against each {@link Limit}. */
final class Archive {
    private final ZipFile zip;
    private final long[] used = new long[Limit.values().length];

    Archive(ZipFile zip) {
        this.zip = zip;
    }

    boolean has(String part) {
        return entry(part).isPresent();
    }

    XmlPart open(String part) throws IOException, XMLStreamException {
        ZipEntry entry = entry(part).orElseThrow(() -> new ZipException("the part " + part + " is missing"));
        return new XmlPart(zip.getInputStream(entry), this);
    }

    /** Finds a part. Some programs write its name in another letter case, or with backslashes. */
    private Optional<ZipEntry> entry(String part) {
        return Optional.ofNullable(zip.getEntry(part)).or(() -> zip.stream()
                .filter(entry -> entry.getName().replace('\\', '/').equalsIgnoreCase(part))
                .findFirst());
    }

    void count(Limit limit, long amount) throws WorkbookException {
        used[limit.ordinal()] += amount;
        limit.check(used[limit.ordinal()]);
    }

    /** Counts a definition that stays in memory, and returns its text. */
    String define(String text) throws WorkbookException {
        count(Limit.DEFINITIONS, 1);
        count(Limit.DEFINED_CHARS, text.length());
        return text;
    }
}
