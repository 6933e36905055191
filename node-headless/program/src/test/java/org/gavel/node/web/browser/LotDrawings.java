package org.gavel.node.web.browser;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Polygon;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javax.imageio.ImageIO;

/** Draws flat pictures of the tour's lots, on a canvas of 400 by 300 units with a margin at each side. */
final class LotDrawings {
    private static final int SCALE = 3;
    private static final int MARGIN = 45;
    private static final int INK = 0x353d4a;
    private static final int BRASS = 0xd9a842;
    private static final int RED = 0xc8553d;
    private static final int BLUE = 0x4f86b8;
    private static final int CREAM = 0xfffaf0;

    private final BufferedImage image =
            new BufferedImage((400 + 2 * MARGIN) * SCALE, 300 * SCALE, BufferedImage.TYPE_INT_RGB);
    private final Graphics2D canvas = image.createGraphics();

    private LotDrawings() {
        canvas.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        canvas.scale(SCALE, SCALE);
        canvas.translate(MARGIN, 0);
    }

    /** Writes the pictures of lots 1 to 8 into a folder, named by their lots. */
    static void write(Path folder) throws IOException {
        List<Consumer<LotDrawings>> subjects = List.of(
                LotDrawings::seascape,
                LotDrawings::books,
                LotDrawings::clock,
                LotDrawings::camera,
                LotDrawings::teapot,
                LotDrawings::bicycle,
                LotDrawings::lamp,
                LotDrawings::records);
        for (int i = 0; i < subjects.size(); i++) {
            LotDrawings drawing = new LotDrawings();
            subjects.get(i).accept(drawing);
            ImageIO.write(drawing.image, "png", folder.resolve(i + 1 + ".png").toFile());
        }
    }

    private void seascape() {
        background(0xf0ece2);
        box(BRASS, 75, 60, 250, 180, 8);
        box(0xcfe6f5, 91, 76, 218, 148, 0);
        box(BLUE, 91, 175, 218, 49, 0);
        disc(0xf5cf65, 268, 112, 18);
        shape(CREAM, 175, 95, 175, 168, 130, 168);
        shape(CREAM, 182, 112, 182, 168, 214, 168);
        shape(INK, 128, 173, 218, 173, 203, 192, 143, 192);
    }

    private void books() {
        background(0xf7e9e4);
        int[] covers = {BRASS, RED, BLUE};
        for (int i = 0; i < covers.length; i++) {
            int x = 125 - 20 * i + i % 2 * 14;
            box(covers[i], x, 80 + 50 * i, 160 + 25 * i, 46, 12);
            box(CREAM, x + 45, 96 + 50 * i, 70 + 25 * i, 14, 6);
        }
    }

    private void clock() {
        background(0xf3eadf);
        shape(0x96603a, 132, 160, 268, 160, 305, 232, 95, 232);
        box(0x96603a, 128, 56, 144, 174, 144);
        box(0x6e4426, 85, 228, 230, 20, 10);
        disc(BRASS, 200, 130, 58);
        disc(CREAM, 200, 130, 50);
        for (int hour = 0; hour < 12; hour++) {
            double angle = hour * Math.PI / 6;
            disc(INK, 200 + (int) Math.round(42 * Math.sin(angle)), 130 + (int) Math.round(42 * Math.cos(angle)), 2);
        }
        line(INK, 5, 180, 118, 200, 130, 226, 108);
    }

    private void camera() {
        background(0xe4e8ef);
        box(0x98a2b1, 165, 75, 70, 40, 16);
        box(RED, 108, 86, 26, 16, 6);
        box(0x98a2b1, 88, 96, 224, 128, 24);
        box(INK, 88, 128, 224, 76, 0);
        box(CREAM, 266, 106, 30, 14, 6);
        disc(0xd5dae2, 200, 164, 52);
        disc(INK, 200, 164, 42);
        disc(BLUE, 200, 164, 24);
        disc(CREAM, 192, 156, 6);
    }

    private void teapot() {
        background(0xe0edf5);
        ring(BLUE, 13, 272, 160, 36);
        line(BLUE, 20, 145, 190, 112, 165, 98, 122);
        disc(0x38658f, 200, 80, 11);
        box(0x38658f, 165, 87, 70, 24, 24);
        box(BLUE, 127, 100, 146, 130, 120);
        box(0x38658f, 160, 222, 80, 12, 8);
        for (int x = 168; x <= 232; x += 32) {
            disc(CREAM, x, 165, 8);
        }
    }

    private void bicycle() {
        background(0xf7e9e4);
        ring(INK, 7, 122, 185, 48);
        ring(INK, 7, 278, 185, 48);
        line(RED, 7, 168, 120, 122, 185, 192, 185, 254, 120, 168, 120, 192, 185);
        line(RED, 7, 278, 185, 246, 96);
        line(INK, 8, 246, 96, 224, 90);
        line(INK, 9, 148, 104, 178, 104);
        line(INK, 6, 163, 106, 168, 120);
        disc(INK, 192, 185, 10);
    }

    private void lamp() {
        background(0xe2efe5);
        line(BRASS, 10, 200, 130, 200, 230);
        line(BRASS, 3, 246, 130, 246, 172);
        disc(BRASS, 246, 176, 6);
        box(BRASS, 148, 224, 104, 18, 18);
        shape(0x257550, 140, 72, 260, 72, 286, 128, 114, 128);
        box(BRASS, 108, 124, 184, 9, 9);
    }

    private void records() {
        background(0xece7f5);
        disc(INK, 240, 150, 74);
        ring(0x566070, 2, 240, 150, 54);
        disc(BRASS, 240, 150, 26);
        box(0x7560a8, 86, 70, 156, 160, 8);
        disc(BRASS, 150, 130, 36);
        line(CREAM, 7, 108, 202, 190, 202);
    }

    private void background(int colour) {
        box(colour, -MARGIN, 0, 400 + 2 * MARGIN, 300, 0);
    }

    private void box(int colour, int x, int y, int width, int height, int corner) {
        canvas.setColor(new Color(colour));
        canvas.fillRoundRect(x, y, width, height, corner, corner);
    }

    private void disc(int colour, int x, int y, int radius) {
        box(colour, x - radius, y - radius, 2 * radius, 2 * radius, 2 * radius);
    }

    private void ring(int colour, int width, int x, int y, int radius) {
        pen(colour, width);
        canvas.drawOval(x - radius, y - radius, 2 * radius, 2 * radius);
    }

    private void line(int colour, int width, int... points) {
        pen(colour, width);
        Polygon path = polygon(points);
        canvas.drawPolyline(path.xpoints, path.ypoints, path.npoints);
    }

    private void shape(int colour, int... points) {
        canvas.setColor(new Color(colour));
        canvas.fill(polygon(points));
    }

    private void pen(int colour, int width) {
        canvas.setColor(new Color(colour));
        canvas.setStroke(new BasicStroke(width, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
    }

    private static Polygon polygon(int... points) {
        Polygon polygon = new Polygon();
        for (int i = 0; i < points.length; i += 2) {
            polygon.addPoint(points[i], points[i + 1]);
        }
        return polygon;
    }
}
