// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A queue manager whose channel TLS requires the certificate CN=app and a password. Channel PLAIN has no TLS. */
public record TlsQueueManager(EmbeddedQueueManager queueManager, Path directory) implements AutoCloseable {
    /** The password of the user and of every store. */
    public static final String SECRET = "sesame";

    /** Writes app.p12, other.p12, both.p12 and trust.p12 into the directory, and starts the queue manager. */
    public static TlsQueueManager start(Path directory, String mqsc) throws Exception {
        KeyStore trust = empty();
        KeyStore both = empty();
        for (String name : List.of("QM1", "app", "other")) {
            KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
            Certificate[] chain = {issue(name, name, keys, Instant.EPOCH, Instant.now().plus(Duration.ofDays(365)))};
            KeyStore own = empty();
            for (KeyStore store : name.equals("QM1") ? List.of(own) : List.of(own, both)) {
                store.setKeyEntry(name, keys.getPrivate(), SECRET.toCharArray(), chain);
            }
            trust.setCertificateEntry(name, chain[0]);
            write(own, directory.resolve(name + ".p12"));
        }
        write(both, directory.resolve("both.p12"));
        write(trust, directory.resolve("trust.p12"));
        return new TlsQueueManager(QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("app", "", SECRET))
                .keyStore(directory.resolve("QM1.p12"), SECRET).trustStore(directory.resolve("trust.p12"), SECRET)
                .mqsc("""
                        DEFINE CHANNEL(TLS) CHLTYPE(SVRCONN) SSLCIPH(TLS_AES_128_GCM_SHA256) SSLPEER('CN=app')
                        DEFINE CHANNEL(PLAIN) CHLTYPE(SVRCONN)
                        SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(ALLMQI)
                        SET AUTHREC PROFILE('**') OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(ALLMQI)
                        SET AUTHREC PROFILE('SYSTEM.BASE.TOPIC') OBJTYPE(TOPIC) PRINCIPAL('app') AUTHADD(PUB,SUB)
                        """ + mqsc).start(), directory);
    }

    /** Returns a modifiable map of the properties that connect over channel TLS. */
    public Map<String, String> properties() {
        Map<String, String> properties = new HashMap<>(Map.of("hostName", "127.0.0.1",
                "port", String.valueOf(queueManager.port()), "channel", "TLS", "userName", "app", "password", SECRET));
        properties.putAll(Map.of("sslCipherSuite", "TLS_AES_128_GCM_SHA256", "sslPeerName", "CN=QM1",
                "sslKeyStore", directory.resolve("app.p12").toString(), "sslKeyStorePassword", SECRET,
                "sslTrustStore", directory.resolve("trust.p12").toString(), "sslTrustStorePassword", SECRET));
        return properties;
    }

    /** Replaces app.p12. CN=other is the issuer, because Java ignores the dates of a certificate that it trusts. */
    public void renew(Instant from, Instant until) throws Exception {
        char[] secret = SECRET.toCharArray();
        KeyStore issuer = KeyStore.getInstance(directory.resolve("other.p12").toFile(), secret);
        KeyPair keys = new KeyPair(issuer.getCertificate("other").getPublicKey(),
                (PrivateKey) issuer.getKey("other", secret));
        KeyStore own = empty();
        own.setKeyEntry("app", keys.getPrivate(), secret, new Certificate[] {issue("other", "app", keys, from, until)});
        write(own, directory.resolve("next.p12"));
        Files.move(directory.resolve("next.p12"), directory.resolve("app.p12"), StandardCopyOption.ATOMIC_MOVE);
    }

    static Certificate issue(String issuer, String name, KeyPair keys, Instant from, Instant until)
            throws Exception {
        return new JcaX509CertificateConverter().getCertificate(new JcaX509v3CertificateBuilder(
                new X500Principal("CN=" + issuer), BigInteger.ONE, Date.from(from), Date.from(until),
                new X500Principal("CN=" + name), keys.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(issuer.equals(name)))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }

    private static KeyStore empty() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static void write(KeyStore store, Path file) throws Exception {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, SECRET.toCharArray());
        }
    }

    @Override
    public void close() {
        queueManager.close();
    }
}
