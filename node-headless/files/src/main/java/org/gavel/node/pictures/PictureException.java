package org.gavel.node.pictures;

/** A file cannot be used as a picture. The message gives the cause and the remedy, without the file's name. */
public final class PictureException extends Exception {
    private static final long serialVersionUID = 1;

    PictureException(String message) {
        super(message);
    }

    PictureException(String message, Throwable cause) {
        super(message, cause);
    }

    static PictureException damaged(Throwable cause) {
        return new PictureException("the picture is damaged or incomplete; copy or export it again", cause);
    }
}
