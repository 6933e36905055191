package org.gavel.protocol.seal;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.text.Names;

/**
 * The key that is derived from a cluster's name and passphrase. The derivation is deliberately slow, so that guessing
 * passphrases against a captured datagram is expensive. Hosts may share an instance.
 */
public final class ClusterKey {
    /** One derivation takes 0.1 s to 0.5 s. Trying all passphrases would take about 400 years on a fast GPU. */
    static final int ITERATIONS = 100_000;

    static final int KEY_BYTES = 16;

    private static final String MAC_ALGORITHM = "HmacSHA256";

    private final SecretKeySpec root;

    private final SecretKeySpec original;

    private ClusterKey(SecretKeySpec root, SecretKeySpec original) {
        this.root = root;
        this.original = original;
    }

    /** Derives the key. That of a restored event follows from the key of the original and its own name. */
    public static ClusterKey of(Phrase phrase, String cluster) {
        String name = Names.storedKey(cluster);
        String originalName = RestoredName.original(name);
        SecretKeySpec original = derive(phrase, originalName);
        return new ClusterKey(
                name.equals(originalName)
                        ? original
                        : new SecretKeySpec(mac(original, "gavel restored 1 " + name), 0, KEY_BYTES, "AES"),
                original);
    }

    private static SecretKeySpec derive(Phrase phrase, String name) {
        byte[] salt = ("gavel seal 1 " + name).getBytes(StandardCharsets.UTF_8);
        PBEKeySpec spec = new PBEKeySpec(phrase.toString().toCharArray(), salt, ITERATIONS, KEY_BYTES * 8);
        try {
            return new SecretKeySpec(
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(spec)
                            .getEncoded(),
                    "AES");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks PBKDF2", e);
        } finally {
            spec.clearPassword();
        }
    }

    private static byte[] mac(SecretKeySpec key, String text) {
        try {
            Mac mac = Mac.getInstance(MAC_ALGORITHM);
            mac.init(new SecretKeySpec(key.getEncoded(), MAC_ALGORITHM));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks " + MAC_ALGORITHM, e);
        }
    }

    /** Returns an HMAC of the text that is the same for an event and for all that are restored from its backups. */
    byte[] lastingMac(String text) {
        return mac(original, text);
    }

    SecretKeySpec root() {
        return root;
    }
}
