package org.gavel.desktop.screens.timeline;

import javafx.geometry.Rectangle2D;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.TextAlignment;
import org.gavel.desktop.ui.Glyphs;

/** Draws the diagram's arrows, symbols and texts. The legend uses it too, so that the two always agree. */
final class Pen {
    static final double TEXT_HEIGHT = 14;
    static final double SYMBOL_RADIUS = 9.5;
    static final double[] SOLID = {};
    static final double[] REPLY = {4, 4};
    static final double[] ANNOUNCEMENT = {1.5, 3.5};

    private static final double DOT_RADIUS = 3;
    private static final double HEAD = 7;
    private static final double CROSS = 3.5;
    private static final double STROKE = 1.5;
    private static final double TOKEN_HEIGHT = 18;

    private final GraphicsContext g;
    private final Palette palette;

    Pen(GraphicsContext graphics, Palette palette) {
        g = graphics;
        this.palette = palette;
        g.setTextBaseline(VPos.CENTER);
        g.setTextAlign(TextAlignment.LEFT);
    }

    void line(double x1, double y1, double x2, double y2, Palette.Ink ink, double width, double... dashes) {
        g.setStroke(palette.colour(ink));
        g.setLineWidth(width);
        g.setLineDashes(dashes);
        g.strokeLine(x1, y1, x2, y2);
        g.setLineDashes(SOLID);
    }

    /** Draws an arrow that stops {@code gap} pixels short of its target. */
    void arrow(double x1, double y1, double x2, double y2, double gap, Palette.Ink ink, double... dashes) {
        double length = Math.hypot(x2 - x1, y2 - y1);
        if (length <= gap + HEAD) {
            return;
        }
        double dx = (x2 - x1) / length;
        double dy = (y2 - y1) / length;
        double tipX = x2 - dx * gap;
        double tipY = y2 - dy * gap;
        double baseX = tipX - dx * HEAD;
        double baseY = tipY - dy * HEAD;
        line(x1, y1, baseX, baseY, ink, STROKE, dashes);
        g.setFill(palette.colour(ink));
        g.fillPolygon(
                new double[] {tipX, baseX - dy * HEAD / 2, baseX + dy * HEAD / 2},
                new double[] {tipY, baseY + dx * HEAD / 2, baseY - dx * HEAD / 2},
                3);
    }

    /** Draws a message that ends in a cross. */
    void lost(double x1, double y1, double x2, double y2) {
        line(x1, y1, x2, y2, Palette.Ink.BAD, STROKE, REPLY);
        line(x2 - CROSS, y2 - CROSS, x2 + CROSS, y2 + CROSS, Palette.Ink.BAD, 2);
        line(x2 - CROSS, y2 + CROSS, x2 + CROSS, y2 - CROSS, Palette.Ink.BAD, 2);
    }

    void text(String text, double x, double y, Palette.Ink ink, boolean isBold) {
        g.setFont(palette.font(isBold));
        g.setFill(palette.colour(ink));
        g.fillText(text, x, y);
    }

    Rectangle2D tokenBounds(String id, double x, double y) {
        double width = palette.width(id, true) + 12;
        return new Rectangle2D(x - width / 2, y - TOKEN_HEIGHT / 2, width, TOKEN_HEIGHT);
    }

    /** The winning token is filled, and the others are outlined. */
    void token(String id, Rectangle2D at, boolean isWinning) {
        g.setFill(palette.colour(isWinning ? Palette.Ink.CANDIDATE : Palette.Ink.CARD));
        g.fillRoundRect(at.getMinX(), at.getMinY(), at.getWidth(), TOKEN_HEIGHT, TOKEN_HEIGHT, TOKEN_HEIGHT);
        g.setStroke(palette.colour(isWinning ? Palette.Ink.CANDIDATE : Palette.Ink.ELECTION));
        g.setLineWidth(STROKE);
        g.strokeRoundRect(at.getMinX(), at.getMinY(), at.getWidth(), TOKEN_HEIGHT, TOKEN_HEIGHT, TOKEN_HEIGHT);
        text(
                id,
                at.getMinX() + 6,
                at.getMinY() + TOKEN_HEIGHT / 2,
                isWinning ? Palette.Ink.ON_ROLE : Palette.Ink.TEXT,
                true);
    }

    static double radius(Symbol symbol) {
        return symbol.isLarge() ? SYMBOL_RADIUS : DOT_RADIUS;
    }

    /** Draws a symbol. Only dots take the given ink; the other symbols have their own colours. */
    void symbol(Symbol symbol, double x, double y, Palette.Ink ink) {
        switch (symbol) {
            case DOT, ROUTINE -> {
                g.setFill(palette.colour(ink));
                g.fillOval(x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS);
            }
            case CLIENT -> disc(x, y, DOT_RADIUS + 0.5, ink);
            case SUSPICION -> {
                disc(x, y, SYMBOL_RADIUS - 1, Palette.Ink.SUSPICION);
                text("?", x - palette.width("?", true) / 2, y, Palette.Ink.SUSPICION, true);
            }
            case DISCARD -> {
                disc(x, y, 7, Palette.Ink.ELECTION);
                g.strokeLine(x - 4.5, y + 4.5, x + 4.5, y - 4.5);
            }
            case CRASH -> {
                disc(x, y, SYMBOL_RADIUS, Palette.Ink.BAD);
                g.strokeLine(x - 3.5, y - 3.5, x + 3.5, y + 3.5);
                g.strokeLine(x - 3.5, y + 3.5, x + 3.5, y - 3.5);
            }
            case START -> {
                disc(x, y, SYMBOL_RADIUS - 1, Palette.Ink.GOOD);
                shape("M -2.5 -4.5 L 4.5 0 L -2.5 4.5 Z", x, y, 1, Palette.Ink.GOOD);
            }
            case NOMINATION -> shape("M 0 -10 L 10 0 L 0 10 L -10 0 Z", x, y, 1, Palette.Ink.CANDIDATE);
            case AUCTIONEER -> {
                g.setFill(palette.colour(Palette.Ink.AUCTIONEER));
                g.fillRoundRect(x - 11, y - 11, 22, 22, 7, 7);
                shape(Glyphs.GAVEL, x, y, 0.65, Palette.Ink.ON_ROLE);
            }
            case MANAGER -> {
                shape("M 0 -12 L 10.4 -6 L 10.4 6 L 0 12 L -10.4 6 L -10.4 -6 Z", x, y, 1, Palette.Ink.MANAGER);
                shape(Glyphs.CROWN_OUTLINE, x, y, 0.6, Palette.Ink.ON_ROLE);
            }
            default -> throw new IllegalArgumentException("no shape for " + symbol);
        }
    }

    void ring(double x, double y, double radius, Palette.Ink ink) {
        g.setStroke(palette.colour(ink));
        g.setLineWidth(STROKE);
        g.strokeOval(x - radius, y - radius, 2 * radius, 2 * radius);
    }

    private void disc(double x, double y, double radius, Palette.Ink ink) {
        g.setFill(palette.colour(Palette.Ink.CARD));
        g.fillOval(x - radius, y - radius, 2 * radius, 2 * radius);
        ring(x, y, radius, ink);
    }

    private void shape(String path, double x, double y, double scale, Palette.Ink ink) {
        g.save();
        g.translate(x, y);
        g.scale(scale, scale);
        g.setFill(palette.colour(ink));
        g.beginPath();
        g.appendSVGPath(path);
        g.fill();
        g.restore();
    }
}
