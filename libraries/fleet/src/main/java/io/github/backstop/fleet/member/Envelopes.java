// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDHDecrypter;
import com.nimbusds.jose.crypto.ECDHEncrypter;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.text.ParseException;

/** Encrypts JMX's open data for one server, as a JSON Web Encryption. Its private key never leaves its memory. */
final class Envelopes {
    private static final ObjectInputFilter OPEN_DATA = ObjectInputFilter.Config.createFilter("maxdepth=40;java.lang.*;"
            + "java.util.*;javax.management.openmbean.*;javax.management.Attribute;javax.management.AttributeList;!*");

    private final ECKey key;

    Envelopes() {
        try {
            key = new ECKeyGenerator(Curve.P_256).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException("this Java runtime cannot make a P-256 key", e);
        }
    }

    String publicKey() {
        return key.toPublicJWK().toJSONString();
    }

    static String seal(Object[] values, String publicKey) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(values);
            out.flush();
            JWEObject envelope = new JWEObject(new JWEHeader(JWEAlgorithm.ECDH_ES, EncryptionMethod.A256GCM),
                    new Payload(bytes.toByteArray()));
            envelope.encrypt(new ECDHEncrypter(ECKey.parse(publicKey)));
            return envelope.serialize();
        } catch (IOException | JOSEException | ParseException e) {
            throw new PortRefusedException(Sentence.ofException(e)
                    .between("a call between servers cannot be written: ", ""));
        }
    }

    Object[] open(String sealed) {
        try {
            JWEObject envelope = JWEObject.parse(sealed);
            envelope.decrypt(new ECDHDecrypter(key));
            try (ObjectInputStream in = new ObjectInputStream(
                    new ByteArrayInputStream(envelope.getPayload().toBytes()))) {
                in.setObjectInputFilter(OPEN_DATA);
                return (Object[]) in.readObject();
            }
        } catch (IOException | JOSEException | ParseException | ClassNotFoundException e) {
            throw new PortRefusedException(Sentence.ofException(e)
                    .between("a call between servers cannot be read: ", ""));
        }
    }
}
