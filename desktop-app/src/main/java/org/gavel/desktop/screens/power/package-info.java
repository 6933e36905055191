/**
 * The power cut as a demonstration: the button that cuts the power, and the card that follows the cut until it can say
 * how many bids were kept. {@code PowerCutModel} compares the auctions before and after, and knows no control.
 */
package org.gavel.desktop.screens.power;
