// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.connector.PublicAuthorities;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;

/** Judges the SSL bundle from which IBM's starter makes its socket factory, since that does not show what it trusts. */
final class BundleTrust {
    private static final String POLICY = "ibm.mq.ssl-certificate-val-policy";

    private BundleTrust() { }

    /** Returns a clause that says why a stranger's certificate would pass. */
    static Optional<String> risk(ApplicationContext context) {
        Binder binder = Binder.get(context.getEnvironment());
        String name = binder.bind("ibm.mq.ssl-bundle", String.class).orElse("");
        SslBundles bundles = context.getBeanProvider(SslBundles.class).getIfAvailable();
        if (bundles == null || !bundles.getBundleNames().contains(name)) {
            return Optional.empty();
        }
        if (binder.bind(POLICY, String.class).orElse("").equalsIgnoreCase("none")) {
            return Optional.of(POLICY + "=none, which must be removed, trusts everybody");
        }
        // a bundle without a trust store has the JVM's
        return PublicAuthorities.riskOf("the SSL bundle " + name,
                bundles.getBundle(name).getManagers().getTrustManagers());
    }
}
