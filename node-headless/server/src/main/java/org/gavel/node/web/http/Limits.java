package org.gavel.node.web.http;

/**
 * Holds the limits of a web node. They are sized for 1,000 guests on one node who all share one address, as they do
 * behind a NAT router, and for a heap of 64 MB.
 *
 * @param connections the open connections, of up to about 21 kB each; idle ones make room for new ones
 * @param connectionsPerAddress the same for one address, which leaves room for the others
 * @param streams the open event streams; a page has one while it is visible
 * @param streamsPerAddress the same for one address
 * @param requests the requests of one address; a first visit makes about 50, with pictures
 * @param bids the bids of one guest
 * @param checkIns the check-ins of one address
 * @param wrongCredentials the unknown tokens and wrong join codes of one address, and again its wrong short codes
 * @param requestMs the time in which a request's head must arrive, and then its body
 * @param responseMs the time in which a client must take a response or an event
 * @param answerMs the time for which a request waits for the cluster
 */
public record Limits(
        int connections,
        int connectionsPerAddress,
        int streams,
        int streamsPerAddress,
        Rate requests,
        Rate bids,
        Rate checkIns,
        Rate wrongCredentials,
        long requestMs,
        long responseMs,
        long answerMs) {

    public static final Limits STANDARD = new Limits(
            2_000,
            1_800,
            1_200,
            1_000,
            new Rate(20_000, 2_000, 1),
            new Rate(200, 20, 1),
            new Rate(1_000, 2, 1),
            new Rate(1_000, 10, 1),
            10_000,
            30_000,
            5_000);

    /**
     * Limits the wrong short codes that one address sends for one paddle. It is not for the paddle alone, or anybody
     * could lock a guest out, nor for the address alone, because a whole room may share one.
     */
    public static final Rate WRONG_SHORT_CODES = new Rate(10, 1, 30);

    /**
     * Limits the request line and the headers together, at Jetty's default. A browser needs less than 1 kB, but adds
     * the cookies of every other program on the same address.
     */
    public static final int HEAD_BYTES = 8_192;
    /** Limits the number of a request's headers. A browser sends fewer than 20. */
    static final int HEADERS = 40;
    /** Limits a JSON body. The largest real one is a check-in of about 300 bytes. */
    public static final int JSON_BYTES = 2_048;
    /** Limits the large bodies that are being received, and again those that are being sent. */
    public static final int BUFFERED_BYTES = 6 << 20;
    /** A body up to this size is not counted, because the socket's buffer takes it at once. */
    static final int SMALL_BYTES = 4_096;
    /** A large body gets more time to arrive, at this rate, which is that of a poor Wi-Fi. */
    static final int UPLOAD_BYTES_PER_SECOND = 20_000;
    /** This many connections above the limits receive a 429. Further ones are closed at once. */
    static final int SURPLUS_CONNECTIONS = 100;
    /** A connection without a request is closed after this time. */
    static final long IDLE_MS = 60_000;
    /** Limits the addresses or guests that a rate limit remembers, at about 150 bytes each. */
    static final int RATE_KEYS = 4_096;

    /** Allows a burst at once, and after it {@code count} in every period of {@code seconds}. */
    public record Rate(int burst, int count, int seconds) {}
}
