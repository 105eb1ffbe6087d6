// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyValues;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * A key store or trust store on disk.
 *
 * @param property the setting that names the file, for error messages
 */
record KeyStoreFile(String property, String path, String password, String type) {
    private static final String JVM_KEY_STORE = "javax.net.ssl.keyStore";
    private static final String JVM_TRUST_STORE = "javax.net.ssl.trustStore";
    private static final int LARGEST_MIB = 16;

    static KeyStoreFile keys(PropertyValues values) {
        return new KeyStoreFile(SecurityProperties.KEY_STORE.name(), values.get(SecurityProperties.KEY_STORE),
                values.get(SecurityProperties.KEY_STORE_PASSWORD), values.get(SecurityProperties.KEY_STORE_TYPE));
    }

    static KeyStoreFile trusted(PropertyValues values) {
        return new KeyStoreFile(SecurityProperties.TRUST_STORE.name(), values.get(SecurityProperties.TRUST_STORE),
                values.get(SecurityProperties.TRUST_STORE_PASSWORD), values.get(SecurityProperties.TRUST_STORE_TYPE));
    }

    /** A new SSLContext falls back to the JVM's trust store by itself, but not to its key store. */
    static KeyStoreFile keysOfJvm() {
        String password = System.getProperty(JVM_KEY_STORE + "Password");
        // some servers publish the path and keep the password to themselves
        return new KeyStoreFile(JVM_KEY_STORE, password == null ? "" : System.getProperty(JVM_KEY_STORE, ""),
                Objects.requireNonNullElse(password, ""), System.getProperty(JVM_KEY_STORE + "Type", ""));
    }

    /** Only identifies it: the JVM knows its defaults, and types of store that are no file. */
    static KeyStoreFile trustedOfJvm() {
        return new KeyStoreFile(JVM_TRUST_STORE, System.getProperty(JVM_TRUST_STORE, ""),
                System.getProperty(JVM_TRUST_STORE + "Password", ""), System.getProperty(JVM_TRUST_STORE + "Type", ""));
    }

    boolean isSet() {
        return !path.isEmpty();
    }

    /** Changes when the file is replaced. */
    String version() {
        File file = new File(path);
        return isSet() ? file.lastModified() + "/" + file.length() : "";
    }

    KeyManager[] keyManagers(String alias) {
        try {
            KeyStore store = load();
            if (!alias.isEmpty()) {
                store = onlyEntry(store, alias);
            } else if (!property.equals(JVM_KEY_STORE) && keyAliases(store).isEmpty()) {
                throw unusable("it contains no private key");
            }
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, password.toCharArray());
            return factory.getKeyManagers();
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw unusable(Sentence.ofException(e));
        }
    }

    /** Without an alias the queue manager's issuers decide which key is used, so this returns those of all. */
    List<ClientCertificate> certificates(String alias) {
        try {
            KeyStore store = alias.isEmpty() ? load() : onlyEntry(load(), alias);
            List<ClientCertificate> found = new ArrayList<>();
            for (String key : keyAliases(store)) {
                if (store.getCertificate(key) instanceof X509Certificate certificate) {
                    found.add(new ClientCertificate(key, path, property.equals(JVM_KEY_STORE),
                            certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant()));
                }
            }
            return found;
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw unusable(Sentence.ofException(e));
        }
    }

    TrustManager[] trustManagers() {
        try {
            KeyStore store = load();
            if (store.size() == 0) {
                throw unusable("it contains no readable certificate");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw unusable(Sentence.ofException(e));
        }
    }

    private KeyStore onlyEntry(KeyStore store, String alias) throws IOException, GeneralSecurityException {
        if (!store.isKeyEntry(alias)) {
            throw new InvalidPropertyException(SecurityProperties.KEY_ALIAS.name(), alias,
                    "one of the keys in " + path + ": " + keyAliases(store));
        }
        KeyStore.PasswordProtection protection = new KeyStore.PasswordProtection(password.toCharArray());
        KeyStore single = KeyStore.getInstance("PKCS12");
        single.load(null, null);
        single.setEntry(alias, store.getEntry(alias, protection), protection);
        return single;
    }

    private static List<String> keyAliases(KeyStore store) throws GeneralSecurityException {
        List<String> keys = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                keys.add(alias);
            }
        }
        return keys;
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        if (Files.size(Path.of(path)) > LARGEST_MIB << 20) {
            throw unusable("it is larger than " + LARGEST_MIB + " MiB, the limit for a key store");
        }
        KeyStore store = KeyStore.getInstance(type.isEmpty() ? KeyStore.getDefaultType() : type);
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            store.load(in, password.isEmpty() ? null : password.toCharArray());
        }
        return store;
    }

    private InvalidPropertyException unusable(String reason) {
        return unusable(Sentence.of(reason));
    }

    private InvalidPropertyException unusable(Sentence reason) {
        return InvalidPropertyException.because(property, path,
                reason.between("the store cannot be used (", "). Check the file and " + property + "Password"));
    }

    @Override
    public String toString() {
        return property + "=" + path;
    }
}
