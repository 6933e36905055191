package org.gavel.desktop.screens.ring;

import java.util.function.DoubleConsumer;
import javafx.animation.Interpolator;
import javafx.geometry.Point2D;
import javafx.scene.Node;

/** Moves a figure, which is already laid out at its new place, there from its old one. It goes round the middle. */
final class Glide implements DoubleConsumer {
    static final long DURATION_MS = 400;

    private final Node figure;
    private final Point2D from;
    private final Point2D to;

    Glide(Node figure, Point2D centre, Point2D from, Point2D to) {
        this.figure = figure;
        this.from = from.subtract(centre);
        this.to = to.subtract(centre);
    }

    @Override
    public void accept(double share) {
        double done = share >= 1 ? 1 : Interpolator.EASE_BOTH.interpolate(0.0, 1.0, share);
        double start = Math.atan2(from.getY(), from.getX());
        double turn = Math.IEEEremainder(Math.atan2(to.getY(), to.getX()) - start, 2 * Math.PI);
        double angle = start + turn * done;
        double radius = from.magnitude() + (to.magnitude() - from.magnitude()) * done;
        figure.setTranslateX(done >= 1 ? 0 : radius * Math.cos(angle) - to.getX());
        figure.setTranslateY(done >= 1 ? 0 : radius * Math.sin(angle) - to.getY());
    }
}
