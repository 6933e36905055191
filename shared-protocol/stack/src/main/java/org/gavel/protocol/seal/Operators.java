package org.gavel.protocol.seal;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The users who may tell a secured cluster to kill, freeze or forget a node, or to abandon a group. If there are none,
 * any member may. Only nodes report their operators, so a client's own list binds nobody else. A host without
 * configured operators learns them from the first node that has some, and then keeps them.
 */
public final class Operators {
    /** An open cluster never has operators, because it cannot authenticate anyone. */
    public static final Operators NONE = new Operators(List.of(), null);
    /** The maximum number of operators of one cluster. */
    public static final int OPERATORS_MAX = 8;

    /**
     * One operator.
     *
     * @param name the display name, without spaces
     * @param key the public key, in Base64
     */
    public record Operator(String name, String key) {
        /** Returns the operator as a line of text, such as {@code operator anna MCow...}. */
        @Override
        public String toString() {
            return "operator " + name + " " + key;
        }
    }

    private final IdentityKey own;
    private volatile List<Operator> known;
    private volatile boolean ofNode;

    /**
     * Creates a host's list of operators.
     *
     * @param known the operators that are configured on this host
     * @param own the key of this host's user, who need not be an operator, or null
     */
    public Operators(List<Operator> known, IdentityKey own) {
        this.known = List.copyOf(known);
        this.own = own;
    }

    /**
     * Parses the operator lines of a text, and skips all other lines.
     *
     * @throws IllegalArgumentException with a message for the user if an operator line is malformed
     */
    public static List<Operator> parse(String text) {
        List<Operator> operators = text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("operator "))
                .map(Operators::operator)
                .toList();
        if (operators.size() > OPERATORS_MAX) {
            throw new IllegalArgumentException("a cluster can have at most " + OPERATORS_MAX + " operators");
        }
        return operators;
    }

    private static Operator operator(String line) {
        String[] parts = line.split("\\s+");
        try {
            if (parts.length == 3) {
                IdentityKey.check(parts[2]);
                return new Operator(parts[1], parts[2]);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the key of operator " + parts[1] + " is damaged", e);
        }
        throw new IllegalArgumentException(
                "'" + line + "' is not a valid operator line; write it as 'gavel-node operator' prints it");
    }

    public boolean exist() {
        return !known.isEmpty();
    }

    public String names() {
        return known.stream().map(Operator::name).collect(Collectors.joining(" or "));
    }

    /** Declares that a node enforces this list. Its host then reports the list to its peers. */
    public void enforce() {
        ofNode = true;
    }

    /** Returns the list as it is sent in a handshake. A client sends none. */
    String toHandshakeText() {
        return ofNode ? known.stream().map(Operator::toString).collect(Collectors.joining("\n")) : "";
    }

    /** Adopts a peer's list unless this host already has one. The peer must have completed the handshake. */
    void learn(String told) {
        if (!exist()) {
            try {
                known = parse(told);
            } catch (IllegalArgumentException e) {
                known = List.of(); // The peer's list is malformed. Another peer will send a valid one.
            }
        }
    }

    /** Returns the key of this host's user, or null if there is none. */
    IdentityKey own() {
        return own;
    }

    /** Returns the public key of this host's user, or an empty string if there is none. */
    public String ownKey() {
        return own == null ? "" : own.open();
    }

    /** Returns whether the owner of this key may issue operator commands. Everybody may if there are no operators. */
    public boolean mayOperate(String key) {
        return !exist() || known.stream().anyMatch(operator -> operator.key().equals(key));
    }

    /** Returns whether this host's user may issue operator commands. */
    public boolean mayOperate() {
        return mayOperate(ownKey());
    }

    /** Returns the error message for a user who is not an operator. */
    public String refusal() {
        return "only this cluster's operator (" + names()
                + ") may run this command; run it on the machine where 'gavel-node operator' created the key";
    }

    /** Signs the text, or returns null if this host's user is not an operator. */
    public byte[] sign(byte[] text) {
        return own == null || !mayOperate() ? null : own.sign(text);
    }

    /** Returns the name of the operator who signed this text, or null if none did. */
    public String signer(byte[] text, byte[] signed) {
        return known.stream()
                .filter(operator -> IdentityKey.verify(operator.key(), text, signed))
                .map(Operator::name)
                .findFirst()
                .orElse(null);
    }
}
