package org.gavel.desktop.screens.bidform;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.paint.Color;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Ellipse;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.SVGPath;
import javafx.scene.shape.Shape;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the item drawings. They are SVG files of 160 by 120 units that use only paths, circles, ellipses and
 * rectangles, with fills and round strokes. The root's {@code color} is the background.
 */
record Drawing(Color background, List<Shape> shapes) {
    static final double WIDTH = 160;
    static final double HEIGHT = 120;

    /** Returns the drawing that is named after this title, if there is one. */
    static Optional<Drawing> of(String title) {
        String name = title.toLowerCase(Locale.ROOT).replace("'", "").replaceAll("[^\\p{L}\\p{N}]+", "-");
        return read("pictures/" + name + ".svg");
    }

    /** Returns the drawing for an item that has none of its own. */
    static Drawing placeholder() {
        return read("placeholder.svg").orElseThrow();
    }

    private static Optional<Drawing> read(String resource) {
        try (InputStream in = Drawing.class.getResourceAsStream(resource)) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(read(XMLInputFactory.newDefaultFactory().createXMLStreamReader(in)));
        } catch (IOException | XMLStreamException e) {
            throw new IllegalStateException("cannot read the resource " + resource, e);
        }
    }

    private static Drawing read(XMLStreamReader svg) throws XMLStreamException {
        svg.nextTag();
        Color background = colour(svg, "color");
        List<Shape> shapes = new ArrayList<>();
        while (svg.hasNext()) {
            if (svg.next() == XMLStreamReader.START_ELEMENT) {
                Shape shape = shape(svg);
                shape.setFill(colour(svg, "fill"));
                shape.setStroke(colour(svg, "stroke"));
                shape.setStrokeWidth(number(svg, "stroke-width"));
                shape.setStrokeLineCap(StrokeLineCap.ROUND);
                shape.setStrokeLineJoin(StrokeLineJoin.ROUND);
                shapes.add(shape);
            }
        }
        return new Drawing(background, shapes);
    }

    private static Shape shape(XMLStreamReader svg) throws XMLStreamException {
        switch (svg.getLocalName()) {
            case "circle":
                return new Circle(number(svg, "cx"), number(svg, "cy"), number(svg, "r"));
            case "ellipse":
                return new Ellipse(number(svg, "cx"), number(svg, "cy"), number(svg, "rx"), number(svg, "ry"));
            case "rect":
                Rectangle box =
                        new Rectangle(number(svg, "x"), number(svg, "y"), number(svg, "width"), number(svg, "height"));
                box.setArcWidth(2 * number(svg, "rx"));
                box.setArcHeight(box.getArcWidth());
                return box;
            case "path":
                SVGPath path = new SVGPath();
                path.setContent(svg.getAttributeValue(null, "d"));
                return path;
            default:
                throw new XMLStreamException("the element " + svg.getLocalName() + " is not supported");
        }
    }

    private static double number(XMLStreamReader svg, String attribute) {
        String text = svg.getAttributeValue(null, attribute);
        return text == null ? 0 : Double.parseDouble(text);
    }

    private static Color colour(XMLStreamReader svg, String attribute) {
        String text = svg.getAttributeValue(null, attribute);
        return text == null ? null : Color.web(text);
    }
}
