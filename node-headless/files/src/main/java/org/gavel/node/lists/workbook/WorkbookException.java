package org.gavel.node.lists.workbook;

/** A workbook cannot be read. The message continues the file's name with the cause and the remedy. */
public final class WorkbookException extends Exception {
    private static final long serialVersionUID = 1;

    WorkbookException(String message) {
        super(message);
    }

    WorkbookException(String message, Throwable cause) {
        super(message, cause);
    }
}
