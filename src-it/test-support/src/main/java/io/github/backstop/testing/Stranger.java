// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The stores of a queue manager whose certificate a test authority has signed for another name. Beside the public
 * roots that authority stands for one from which anybody can buy; alone, it stands for the company's.
 */
public record Stranger(Path directory) {
    public static final String NAME = "CN=unrelated.example";
    public static final String CIPHER = "TLS_AES_128_GCM_SHA256";
    /** Of every store. The JDK's and Payara's have the same. */
    public static final String PASSWORD = "changeit";
    public static final String MQSC =
            "DEFINE CHANNEL(TLS) CHLTYPE(SVRCONN) SSLCIPH(" + CIPHER + ") SSLCAUTH(OPTIONAL)\n";
    /** Only ever read. */
    public static final Path ROOTS_OF_THE_JDK = Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");

    private static final String AUTHORITY = "authority";

    /** Writes the stores. */
    public static Stranger in(Path directory) throws IOException, GeneralSecurityException, InterruptedException {
        Stranger stranger = new Stranger(directory);
        stranger.keytool("-alias", AUTHORITY, "-dname", "CN=Test Root,O=Example", "-ext", "bc:c");
        stranger.keytool("-alias", "qmgr", "-dname", NAME, "-signer", AUTHORITY);
        KeyStore keys = read(stranger.keyStore());
        KeyStore own = empty();
        own.setCertificateEntry(AUTHORITY, keys.getCertificate(AUTHORITY));
        write(own, stranger.companyStore());
        keys.deleteEntry(AUTHORITY);
        write(keys, stranger.keyStore());
        stranger.addAuthority(ROOTS_OF_THE_JDK, stranger.publicStore());
        return stranger;
    }

    /** The queue manager's. */
    public Path keyStore() {
        return directory.resolve("stranger.p12");
    }

    /** Has only the test authority. */
    public Path companyStore() {
        return directory.resolve("company.p12");
    }

    /** A copy of the JDK's roots, with the test authority. */
    public Path publicStore() {
        return directory.resolve("public.p12");
    }

    /** Copies the certificates of a store, and adds the test authority. */
    public void addAuthority(Path roots, Path copy) throws IOException, GeneralSecurityException {
        KeyStore from = read(roots);
        KeyStore to = read(companyStore());
        for (String alias : Collections.list(from.aliases())) {
            Certificate root = from.getCertificate(alias);
            to.setCertificateEntry(alias, root);
        }
        write(to, copy);
    }

    public static KeyStore read(Path store) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static void write(KeyStore store, Path file) throws IOException, GeneralSecurityException {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
    }

    private void keytool(String... options) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-keyalg", "EC",
                "-keystore", keyStore().toString(), "-storepass", PASSWORD));
        words.addAll(List.of(options));
        Process keytool = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool failed: " + output);
        }
    }
}
