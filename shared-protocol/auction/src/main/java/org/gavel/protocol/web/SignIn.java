package org.gavel.protocol.web;

/**
 * A new token for a paddle. The cluster keeps only its hash, so it cannot be looked up again.
 *
 * @param name the guest's name, or an empty string
 * @param shortCode the code that signs this paddle in when it is typed, or an empty string
 */
public record SignIn(int paddle, String name, String token, String shortCode) {
    /** Leaves out the token and the short code, so that they reach no log. */
    @Override
    public String toString() {
        return "SignIn[paddle=" + paddle + ", name=" + name + "]";
    }
}
