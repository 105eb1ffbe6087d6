// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Recognises the authorities that sign certificates for anybody. It goes by their organisations' names, which outlast
 * their roots and are also in their intermediate certificates. The JDK's cacerts cannot tell, because companies add
 * their own authority to it.
 */
public final class PublicAuthorities {
    /** Without firms that are likely to run MQ under a private authority of the same name, such as Microsoft. */
    private static final Set<String> ORGANISATIONS = Stream.of("""
            ACCV|Actalis S.p.A.|Actalis S.p.A./03358520967|AffirmTrust|Amazon|ANF Autoridad de Certificacion
            Asseco Data Systems S.A.|Baltimore|Buypass AS-983163327|Certainly|certSIGN|CERTSIGN SA
            China Financial Certification Authority|COMODO CA Limited|D-Trust GmbH|Deutsche Telekom Security GmbH
            Dhimyotis|DigiCert Inc|Disig a.s.|eMudhra Inc|eMudhra Technologies Limited|Entrust, Inc.|Entrust.net
            FNMT-RCM|GeoTrust Inc.|GlobalSign|GlobalSign nv-sa|GoDaddy.com|GoDaddy.com, Inc.|Google Trust Services
            Google Trust Services LLC|Hellenic Academic and Research Institutions CA
            Hellenic Academic and Research Institutions Cert. Authority|IdenTrust|Internet Security Research Group
            ISRG|iTrusChina Co.,Ltd.|IZENPE S.A.|Let's Encrypt|Microsec Ltd.|NetLock Kft.|QuoVadis Limited
            SECOM Trust Systems CO.,LTD.|SECOM Trust.net|Sectigo Limited|SecureTrust Corporation|SSL Corporation
            Starfield Technologies, Inc.|SwissSign AG|TAIWAN-CA|thawte, Inc.|The Go Daddy Group, Inc.
            The USERTRUST Network|TrustAsia Technologies, Inc.|Trustwave Holdings, Inc.|UniTrust
            Unizeto Technologies S.A.|VeriSign, Inc.|WISeKey|ZeroSSL|AC Camerfirma S.A.|AC Camerfirma SA CIF A82743287
            Agence Nationale de Certification Electronique|BEIJING CERTIFICATE AUTHORITY|Certinomis|Certplus
            Cybertrust Japan Co., Ltd.|e-commerce monitoring GmbH|E-Tugra EBG A.S.|Firmaprofesional SA|LuxTrust S.A.
            GUANG DONG CERTIFICATE AUTHORITY CO.,LTD.|Japan Certification Services, Inc.|Network Solutions L.L.C.
            OISTE Foundation|OpenTrust|TrustCor Systems S. de R.L.|Unizeto Sp. z o.o.|XRamp Security Services Inc"""
            .split("[|\n]")).map(PublicAuthorities::letters).collect(Collectors.toUnmodifiableSet());
    /** How the public roots of those firms begin their own names. */
    private static final Pattern ROOTS = Pattern.compile(String.join("|", "Atos TrustedRoot",
            "Autoridad de Certificacion Firmaprofesional", "CommScope Public Trust", "E-Tugra Certification",
            "(ePKI|HiPKI|Hongkong Post|NAVER Global|Telia|TeliaSonera) Root", "Microsoft (ECC|RSA) Root Certificate",
            "SZAFIR ROOT", "T-TeleSec GlobalRoot", "TUBITAK Kamu SM SSL"));

    private PublicAuthorities() { }

    /**
     * Returns a clause that says why a stranger's certificate would pass, if these trust a public authority.
     *
     * @param store the clause's subject, such as "the SSL bundle mq"
     */
    public static Optional<String> riskOf(String store, TrustManager... managers) {
        return issuers(managers).flatMap(PublicAuthorities::nameParts).filter(PublicAuthorities::isPublic)
                .map(part -> String.valueOf(part.getValue())).sorted().findFirst()
                .map(name -> store + " trusts a public authority (" + name + ")");
    }

    static Stream<X509Certificate> issuers(TrustManager... managers) {
        return Stream.of(managers).filter(X509TrustManager.class::isInstance)
                .flatMap(manager -> Stream.of(((X509TrustManager) manager).getAcceptedIssuers()));
    }

    private static boolean isPublic(Rdn part) {
        String name = String.valueOf(part.getValue());
        return part.getType().equals("O") ? ORGANISATIONS.contains(letters(name)) : ROOTS.matcher(name).lookingAt();
    }

    @SuppressWarnings("BanJNDI") // LdapName only parses a name
    private static Stream<Rdn> nameParts(X509Certificate certificate) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName()).getRdns().stream();
        } catch (InvalidNameException e) {
            throw new IllegalStateException("a principal's name is in the format of RFC 2253", e);
        }
    }

    /** One authority writes its name with and without commas. */
    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[ ,.]", "");
    }
}
