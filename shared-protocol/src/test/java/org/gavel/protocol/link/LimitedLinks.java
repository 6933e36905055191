package org.gavel.protocol.link;

/** Makes the usual settings with other limits on a link's window and on the number of links. */
public final class LimitedLinks {
    private LimitedLinks() {}

    public static LinkSettings of(int windowMessagesMax, int linksMax) {
        LinkSettings usual = LinkSettings.DEFAULTS;
        return new LinkSettings(
                windowMessagesMax,
                usual.windowBytesMax(),
                usual.datagramsInFlightMax(),
                usual.datagramsInFlightMin(),
                linksMax,
                usual.linkIdleMs(),
                usual.ackDelayMs(),
                usual.ackEveryDatagrams(),
                usual.resendMinMs(),
                usual.resendMaxMs(),
                usual.resendInitialMs(),
                usual.sampleLastsMs(),
                usual.announceMs(),
                usual.unacknowledgedMs(),
                usual.refusalEveryMs());
    }
}
