package org.gavel.node.cli.releases;

/** The differences that a recording may name. "Upgrades" in docs/operations.md lists the same ones. */
enum AcceptedDifference {
    /** {@code winnerName} is empty for a paddle without a name. */
    WINNER_NAME,
    /** The tables of {@code results} have other columns. */
    RESULTS_TABLES,
    /** A bidder keeps one paddle in all sales. */
    PADDLES_ACROSS_SALES,
    /** A script needs {@code --yes} to retitle a lot that has bids. */
    RETITLING
}
