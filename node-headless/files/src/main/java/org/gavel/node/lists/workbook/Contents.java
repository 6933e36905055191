package org.gavel.node.lists.workbook;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;

/**
 * A workbook's table of contents and its settings.
 *
 * @param strings the part that holds the shared strings
 * @param styles the part that holds the number formats
 * @param dates1904 true if dates count from 1904, as in workbooks from old Macs
 * @param uncalculated true if the program that wrote the workbook left the formulas to the next one that opens it
 */
record Contents(
        List<SheetEntry> sheets,
        Optional<String> strings,
        Optional<String> styles,
        boolean dates1904,
        boolean uncalculated) {
    /** Names a sheet and the part that holds its cells. */
    record SheetEntry(String name, String part, boolean hidden) {}

    private record Link(String type, String part) {}

    static Contents read(Archive archive) throws IOException, XMLStreamException, WorkbookException {
        Optional<String> main =
                archive.has("_rels/.rels") ? part(links(archive, ""), "officeDocument") : Optional.empty();
        if (main.isEmpty() || !main.get().endsWith(".xml")) {
            throw otherFormat(archive);
        }
        Map<String, Link> links = links(archive, main.get());
        List<SheetEntry> sheets = new ArrayList<>();
        boolean dates1904 = false;
        boolean uncalculated = false;
        try (XmlPart xml = archive.open(main.get())) {
            while (xml.next()) {
                dates1904 |= xml.name().equals("workbookPr") && xml.isSet("date1904");
                uncalculated |= xml.name().equals("calcPr") && xml.isSet("fullCalcOnLoad");
                if (xml.name().equals("sheet")) {
                    archive.count(Limit.SHEETS, 1);
                    sheets.add(sheet(xml, links, archive));
                }
            }
        }
        if (sheets.isEmpty()) {
            throw otherFormat(archive);
        }
        return new Contents(
                sheets,
                part(links, "sharedStrings").filter(archive::has),
                part(links, "styles").filter(archive::has),
                dates1904,
                uncalculated);
    }

    private static SheetEntry sheet(XmlPart xml, Map<String, Link> links, Archive archive)
            throws XMLStreamException, WorkbookException {
        Link link = links.get(xml.attribute("id"));
        if (link == null) {
            throw new XMLStreamException("a sheet has no part");
        }
        boolean hidden = List.of("hidden", "veryHidden").contains(xml.attribute("state"));
        return new SheetEntry(archive.define(xml.attribute("name")), link.part(), hidden);
    }

    private static WorkbookException otherFormat(Archive archive) {
        String format = archive.has("content.xml")
                ? "is an OpenDocument file (.ods)"
                : archive.has("Index/Document.iwa") || archive.has("Index.zip")
                        ? "is a Numbers document"
                        : "is not an xlsx workbook";
        return new WorkbookException(format + "; save it as .xlsx or CSV");
    }

    /** Returns the parts that a part refers to, by the IDs of the references. The empty name means the archive. */
    private static Map<String, Link> links(Archive archive, String from)
            throws IOException, XMLStreamException, WorkbookException {
        String folder = from.substring(0, from.lastIndexOf('/') + 1);
        Map<String, Link> links = new HashMap<>();
        try (XmlPart xml = archive.open(folder + "_rels/" + from.substring(folder.length()) + ".rels")) {
            while (xml.next()) {
                if (xml.name().equals("Relationship")
                        && !xml.attribute("TargetMode").equals("External")) {
                    String type = xml.attribute("Type");
                    links.put(
                            archive.define(xml.attribute("Id")),
                            new Link(
                                    archive.define(type.substring(type.lastIndexOf('/') + 1)),
                                    archive.define(resolve(folder, xml.attribute("Target")))));
                }
            }
        }
        return links;
    }

    private static String resolve(String folder, String target) {
        String path = (target.startsWith("/") ? target : "/" + folder + target).replace('\\', '/');
        return URI.create(path.replace(" ", "%20")).normalize().getPath().replaceFirst("^/", "");
    }

    private static Optional<String> part(Map<String, Link> links, String type) {
        return links.values().stream()
                .filter(link -> link.type().equals(type))
                .map(Link::part)
                .findFirst();
    }
}
