package org.gavel.protocol.client.requests;

/**
 * The answer to a {@code replica} request: what one node knows to be committed of an auction that has no quorum.
 *
 * @param index the last committed entry that the snapshot includes
 * @param snapshot the JSON of the auction's state
 */
public record ReplicaState(long index, String snapshot) {
    /** The answer of a node that has no replica, or knows no more than the client. */
    public static final ReplicaState NONE = new ReplicaState(0, "");

    /** The argument of the request. */
    public record Question(long group, long knownIndex) {
        String encode() {
            return group + " " + knownIndex;
        }

        /** @throws IllegalArgumentException if the text is not a question */
        public static Question parse(String text) {
            String[] parts = split(text);
            return new Question(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
        }
    }

    /** The snapshot is not nested in JSON, which would make a large one exceed the limit for messages. */
    public String encode() {
        return index + " " + snapshot;
    }

    static ReplicaState parse(String text) {
        String[] parts = split(text);
        return new ReplicaState(Long.parseLong(parts[0]), parts[1]);
    }

    private static String[] split(String text) {
        String[] parts = text.split(" ", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException("a number and a space were expected");
        }
        return parts;
    }
}
