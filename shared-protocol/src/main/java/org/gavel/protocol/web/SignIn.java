package org.gavel.protocol.web;

/**
 * A new token for a paddle. The cluster keeps only its hash, so it cannot be looked up again.
 *
 * @param name the guest's name, or an empty string
 */
public record SignIn(int paddle, String name, String token) {
    /** Leaves out the token, so that it reaches no log. */
    @Override
    public String toString() {
        return "SignIn[paddle=" + paddle + ", name=" + name + "]";
    }
}
