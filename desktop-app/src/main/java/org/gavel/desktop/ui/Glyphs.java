package org.gavel.desktop.ui;

import javafx.scene.shape.SVGPath;

/** Small shapes of about 20 by 20 units around the origin. All but {@link #GAVEL} are meant to be stroked. */
public final class Glyphs {
    public static final String GAVEL = "M -3 -9 L 5 -1 L 7 -3 L 9 -1 L 2 6 L 0 4 L 2 2 L -1 -1 L -8 6 L -10 4 L -3 -3"
            + " L -6 -6 L -8 -4 L -10 -6 L -3 -13 L -1 -11 Z M -10 9 L 5 9 L 5 11 L -10 11 Z";
    public static final String GAVEL_OUTLINE = "M 1 -10 L 9 -2 L 4 3 L -4 -5 Z M 0 -1 L -9 8 M 1 9 H 10";
    public static final String CROWN_OUTLINE = "M -9 -6 L -4.5 -1 L 0 -8 L 4.5 -1 L 9 -6 L 7 7 H -7 Z";
    public static final String COPIES = "M -3 -3 H 9 V 9 H -3 Z M -6.5 3 H -9 V -9 H 3 V -6.5";
    public static final String FLAG = "M -7 10 V -8 Q -3 -11 0.5 -8.5 T 8 -9 V 2 Q 4 5 0.5 2.5 T -7 3";
    public static final String CROSS = "M -7 -7 L 7 7 M 7 -7 L -7 7";
    public static final String QUESTION = "M -4.5 -4 C -4.5 -10 5 -10 4.5 -4 C 4.2 -1 0 -1 0 3 M 0 7.6 V 8";
    public static final String HOURGLASS = "M -6 -9 H 6 V -6 L -6 6 V 9 H 6 V 6 L -6 -6 Z";
    public static final String POWER = "M 0 -10 V -1 M -5 -6.2 A 8 8 0 1 0 5 -6.2";
    public static final String BARRED = "M -5 0 A 5 5 0 1 0 5 0 A 5 5 0 1 0 -5 0 M -3.5 3.5 L 3.5 -3.5";
    public static final String PERSON = "M -3 -3 A 3 3 0 1 0 3 -3 A 3 3 0 1 0 -3 -3 M -5.5 7 Q -5.5 2.5 0 2.5 T 5.5 7";

    private Glyphs() {}

    /** Returns a shape with this style class. */
    public static SVGPath shape(String content, String styleClass) {
        SVGPath path = new SVGPath();
        path.setContent(content);
        path.getStyleClass().add(styleClass);
        return path;
    }
}
