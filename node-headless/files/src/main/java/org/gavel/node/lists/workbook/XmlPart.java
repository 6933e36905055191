package org.gavel.node.lists.workbook;

import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Streams the elements of one part of a workbook. It compares names without their namespaces, which differ between
 * ordinary and strict workbooks. It also bounds what the parser keeps: the current tag, the open elements and every
 * distinct name.
 */
final class XmlPart implements AutoCloseable {
    private static final int EVENT_BYTES_MAX = 1 << 20;
    private static final int DEPTH_MAX = 100;
    private static final int NAMES_MAX = 2_000;
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final Archive archive;
    private final Meter bytes;
    private final XMLStreamReader xml;
    private final Set<String> names = new HashSet<>();
    private int depth;

    /** Counts the bytes that the parser takes for one event. */
    private static final class Meter extends FilterInputStream {
        private int taken;

        Meter(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = super.read(buffer, offset, length);
            taken += Math.max(0, count);
            if (taken > EVENT_BYTES_MAX) {
                throw new IOException("a tag or comment is too long");
            }
            return count;
        }
    }

    XmlPart(InputStream in, Archive archive) throws IOException, XMLStreamException {
        this.archive = archive;
        bytes = new Meter(in);
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        xml = factory.createXMLStreamReader(decoded(bytes));
    }

    /** Decodes UTF-8 or UTF-16, because the parser's own decoder prints its complaints to standard error. */
    private static Reader decoded(InputStream in) throws IOException {
        PushbackInputStream head = new PushbackInputStream(in);
        int first = head.read();
        head.unread(first);
        Reader text = new BufferedReader(
                new InputStreamReader(head, first >= 0xfe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8));
        text.mark(1);
        if (text.read() != '\ufeff') {
            text.reset();
        }
        return text;
    }

    /** Moves to the next element at any depth. Returns false at the end of the part. */
    boolean next() throws XMLStreamException, WorkbookException {
        return nextWithin(0);
    }

    /** Moves to the next element inside the one that began at this {@link #depth}. Returns false at its end. */
    boolean nextWithin(int outer) throws XMLStreamException, WorkbookException {
        while (depth >= outer && xml.hasNext()) {
            if (advance() == XMLStreamConstants.START_ELEMENT) {
                return true;
            }
        }
        return false;
    }

    private int advance() throws XMLStreamException, WorkbookException {
        int event = xml.next();
        archive.count(Limit.UNPACKED_BYTES, bytes.taken);
        bytes.taken = 0;
        if (event == XMLStreamConstants.START_ELEMENT) {
            depth++;
            rememberNames();
        } else if (event == XMLStreamConstants.END_ELEMENT) {
            depth--;
        } else if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
            names.add(xml.getPITarget());
        }
        if (event == XMLStreamConstants.DTD || depth > DEPTH_MAX || names.size() > NAMES_MAX) {
            throw new XMLStreamException("no spreadsheet program writes such XML");
        }
        return event;
    }

    private void rememberNames() {
        remember(xml.getPrefix(), xml.getLocalName());
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            remember(xml.getAttributePrefix(i), xml.getAttributeLocalName(i));
        }
        for (int i = 0; i < xml.getNamespaceCount(); i++) {
            remember(xml.getNamespacePrefix(i), xml.getNamespaceURI(i));
        }
    }

    private void remember(String prefix, String name) {
        names.add(prefix == null || prefix.isEmpty() ? name : prefix + ":" + name);
    }

    int depth() {
        return depth;
    }

    String name() {
        return xml.getLocalName();
    }

    /** Returns an attribute of the current element, or an empty string. */
    String attribute(String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    int number(String attribute, int otherwise) {
        String value = attribute(attribute);
        return value.isEmpty() ? otherwise : Integer.parseInt(value);
    }

    boolean isSet(String attribute) {
        String value = attribute(attribute);
        return value.equals("1") || value.equals("true");
    }

    /** Consumes the current element and returns its text. */
    String text() throws XMLStreamException, WorkbookException {
        StringBuilder text = new StringBuilder();
        int outer = depth;
        while (depth >= outer) {
            if (advance() == XMLStreamConstants.CHARACTERS) {
                text.append(xml.getTextCharacters(), xml.getTextStart(), xml.getTextLength());
                Limit.SHOWN_CHARS.check(text.length());
            }
        }
        return text.indexOf("_x") < 0
                ? text.toString()
                : ESCAPE.matcher(text)
                        .replaceAll(escape ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
    }

    /** Consumes a shared or inline string and returns its runs of text, without the hints on pronunciation. */
    String richText() throws XMLStreamException, WorkbookException {
        StringBuilder text = new StringBuilder();
        int outer = depth;
        while (nextWithin(outer)) {
            if (name().equals("t")) {
                text.append(text());
                Limit.SHOWN_CHARS.check(text.length());
            } else if (name().equals("rPh")) {
                text();
            }
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
