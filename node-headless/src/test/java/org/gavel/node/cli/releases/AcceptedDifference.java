package org.gavel.node.cli.releases;

/** The differences that a recording may name. CHANGELOG.md lists them. */
enum AcceptedDifference {
    /** {@code winnerName} of a single auction includes the winner's paddle from a sale. */
    WINNER_NAME,
    /** The tables of {@code results} have more columns, and say "not sold" in one of the new ones. */
    RESULTS_TABLES,
    /** A bidder keeps one paddle in all sales. */
    PADDLES_ACROSS_SALES,
    /** A script needs {@code --yes} to retitle a lot that has bids. */
    RETITLING
}
