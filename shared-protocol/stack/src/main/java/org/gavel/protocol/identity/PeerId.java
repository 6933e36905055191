package org.gavel.protocol.identity;

/** One end of a link: a party and which start of it. */
public record PeerId(Uid uid, long incarnation) {
    public static final PeerId UNKNOWN = new PeerId(Uid.NOBODY, 0);
    /** This incarnation marks a fault console. Injected faults spare its datagrams, so that it can end them. */
    public static final long CONSOLE = Long.MAX_VALUE;

    /** By hand, like {@link Uid#equals}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof PeerId that && incarnation == that.incarnation && uid.equals(that.uid);
    }

    @Override
    public int hashCode() {
        return 31 * uid.hashCode() + Long.hashCode(incarnation);
    }

    @Override
    public String toString() {
        return uid.shortForm() + "@" + incarnation;
    }
}
