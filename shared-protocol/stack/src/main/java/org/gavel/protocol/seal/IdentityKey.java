package org.gavel.protocol.seal;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/**
 * The Ed25519 key pair by which a secured cluster recognises a user or an unattended machine.
 *
 * @param secret the private key, which never leaves its owner
 * @param open the public key, in Base64
 */
public record IdentityKey(PrivateKey secret, String open) {
    private static final String ALGORITHM = "Ed25519";
    /** The prefix of the handshake line that binds a session to an identity. */
    private static final String PROOF_PREFIX = "key ";

    public static IdentityKey make() {
        KeyPair pair = engine(KeyPairGenerator::getInstance).generateKeyPair();
        return new IdentityKey(
                pair.getPrivate(),
                Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()));
    }

    /** The {@code getInstance} method of one of Java's cryptographic engine classes. */
    private interface EngineLookup<T> {
        T find(String algorithm) throws NoSuchAlgorithmException;
    }

    /**
     * Looks up an engine for Ed25519.
     *
     * @throws MissingAlgorithmException if this Java runtime has no Ed25519
     */
    private static <T> T engine(EngineLookup<T> lookup) {
        try {
            return lookup.find(ALGORITHM);
        } catch (NoSuchAlgorithmException e) {
            throw new MissingAlgorithmException(ALGORITHM, "jdk.crypto.ec", e);
        }
    }

    /**
     * Decodes a key pair from Base64.
     *
     * @throws GeneralSecurityException if either key is invalid
     */
    public static IdentityKey of(String secret, String open) throws GeneralSecurityException {
        check(open);
        PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(decode(secret));
        return new IdentityKey(engine(KeyFactory::getInstance).generatePrivate(encoded), open);
    }

    private static byte[] decode(String base64) throws GeneralSecurityException {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("not valid Base64", e);
        }
    }

    /** Returns the private key in Base64, for storage. */
    public String secretText() {
        return Base64.getEncoder().encodeToString(secret.getEncoded());
    }

    byte[] sign(byte[] text) {
        try {
            Signature signature = engine(Signature::getInstance);
            signature.initSign(secret);
            signature.update(text);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot create signatures", e);
        }
    }

    /**
     * Validates a public key.
     *
     * @throws GeneralSecurityException if it is invalid
     */
    static void check(String open) throws GeneralSecurityException {
        publicKey(open);
    }

    private static PublicKey publicKey(String open) throws GeneralSecurityException {
        return engine(KeyFactory::getInstance).generatePublic(new X509EncodedKeySpec(decode(open)));
    }

    static boolean verify(String open, byte[] text, byte[] signed) {
        try {
            Signature signature = engine(Signature::getInstance);
            signature.initVerify(publicKey(open));
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // The signature or the key is malformed.
        }
    }

    // ---------------------------------------------------------------- session identity

    /** Returns a signed handshake line that binds the session to this key. */
    String proofFor(byte[] mark) {
        return PROOF_PREFIX + open + " " + Base64.getEncoder().encodeToString(sign(text(mark)));
    }

    /**
     * Returns the public key that the handshake text proves for the session, or an empty string if the proof is missing
     * or invalid.
     */
    static String verifyProof(String handshakeText, byte[] mark) {
        String line = handshakeText
                .lines()
                .filter(one -> one.startsWith(PROOF_PREFIX))
                .findFirst()
                .orElse("");
        String[] parts = line.split(" ");
        try {
            return parts.length == 3 && verify(parts[1], text(mark), decode(parts[2])) ? parts[1] : "";
        } catch (GeneralSecurityException e) {
            return ""; // The signature is not valid Base64.
        }
    }

    private static byte[] text(byte[] mark) {
        return ("gavel start " + Base64.getEncoder().encodeToString(mark)).getBytes(StandardCharsets.US_ASCII);
    }
}
