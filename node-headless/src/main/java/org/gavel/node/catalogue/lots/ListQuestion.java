package org.gavel.node.catalogue.lots;

import java.util.List;

/**
 * Something about a list that only the user can settle.
 *
 * @param doubt a clause that continues the file's name
 * @param advice how to answer on the command line
 * @param letters the columns in doubt
 */
record ListQuestion(String doubt, String advice, List<String> letters) {}
