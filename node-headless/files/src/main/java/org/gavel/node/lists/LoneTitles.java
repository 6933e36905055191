package org.gavel.node.lists;

/** Says what the rows are that have nothing but a title, and so may be lots or headings. */
public enum LoneTitles {
    LOTS,
    HEADINGS
}
