// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses Liberty's features: those of Java EE 8 or Jakarta EE 10. */
public final class LibertyFeatures {
    /** @param api the classes that call for it, without their namespace; empty if no class does */
    private record Feature(String javax, String jakarta, String api) {
        String in(Namespace namespace) {
            return namespace == Namespace.JAVAX ? javax : jakarta;
        }

        boolean isNamed(String feature) {
            return baseName(feature).equals(baseName(javax)) || baseName(feature).equals(baseName(jakarta));
        }
    }

    /** The APIs that restrict access. {@code @PermitAll} alone does not. */
    public static final String SECURITY = "security\\.enterprise\\..*|annotation\\.security\\.(RolesAllowed|DenyAll)";

    static final String IBM_JSON = "com\\.ibm\\.json\\.java\\..*";
    static final String IBM_SUBJECT = "com\\.ibm\\.websphere\\.security\\.(auth\\.WSSubject|WSSecurityException"
            + "|cred\\.WSCredential)";

    private static final List<Feature> MESSAGING = List.of(
            new Feature("mdb-3.2", "mdb-4.0", ""),
            new Feature("jca-1.7", "connectors-2.1", ""),
            new Feature("jms-2.0", "messaging-3.1", ""),
            new Feature("jndi-1.0", "jndi-1.0", ""),
            new Feature("ejbLite-3.2", "enterpriseBeansLite-4.0", ""));
    private static final Feature SERVLET = new Feature("servlet-4.0", "servlet-6.0", "");
    private static final Feature JDBC = new Feature("jdbc-4.3", "jdbc-4.3", "");
    private static final List<Feature> OTHERS = List.of(SERVLET,
            new Feature("cdi-2.0", "cdi-4.0", "(inject|decorator|enterprise\\.(context|event|inject))\\..*"
                    + "|transaction\\.Transactional"),
            new Feature("jsp-2.3", "pages-3.1", "servlet\\.jsp\\..*"),
            new Feature("el-3.0", "expressionLanguage-5.0", "el\\..*"),
            new Feature("jsf-2.3", "faces-4.0", "faces\\..*"),
            new Feature("jpa-2.2", "persistence-3.1", "persistence\\..*"),
            new Feature("jaxrs-2.1", "restfulWS-3.1", "ws\\.rs\\..*"),
            new Feature("jaxws-2.2", "xmlWS-4.0", "(jws|xml\\.(ws|soap))\\..*"),
            new Feature("jaxb-2.2", "xmlBinding-4.0", "xml\\.bind\\..*"),
            new Feature("jsonp-1.1", "jsonp-2.1", "json\\.(?!bind).*"),
            new Feature("jsonb-1.0", "jsonb-3.0", "json\\.bind\\..*"),
            new Feature("beanValidation-2.0", "beanValidation-3.0", "validation\\..*"),
            new Feature("javaMail-1.6", "mail-2.1", "mail\\..*"),
            new Feature("concurrent-1.0", "concurrent-3.0", "enterprise\\.concurrent\\..*"),
            new Feature("websocket-1.1", "websocket-2.1", "websocket\\..*"),
            new Feature("batch-1.0", "batch-2.1", "batch\\..*"),
            // without it, Liberty would ignore the application's security constraints
            new Feature("appSecurity-3.0", "appSecurity-5.0", SECURITY + "|" + IBM_SUBJECT),
            new Feature("json-1.0", "json-1.0", IBM_JSON),
            new Feature("ejbHome-3.2", "enterpriseBeansHome-4.0", "ejb\\.EJB(Local)?Home"),
            new Feature("ejbRemote-3.2", "enterpriseBeansRemote-4.0", "ejb\\.(EJBHome|Remote)|rmi\\.Portable.*"),
            new Feature("ejbPersistentTimer-3.2", "enterpriseBeansPersistentTimer-4.0", ""),
            new Feature("ejb-3.2", "enterpriseBeans-4.0", ""),
            new Feature("javaee-8.0", "jakartaee-10.0", ""),
            new Feature("webProfile-8.0", "webProfile-10.0", ""),
            new Feature("jmsMdb-3.2", "mdb-4.0", ""),
            new Feature("wasJmsClient-2.0", "messagingClient-3.0", ""),
            new Feature("wasJmsServer-1.0", "messagingServer-3.0", ""),
            new Feature("wasJmsSecurity-1.0", "messagingSecurity-3.0", ""),
            new Feature("managedBeans-1.0", "managedBeans-2.0", ""));

    private LibertyFeatures() { }

    /** Returns the namespace of a server that has these features. */
    public static Namespace namespaceOf(List<String> features) {
        return features.stream().anyMatch(feature -> feature.matches("(?i)jakartaee-(9|1\\d).*|webProfile-(9|1\\d).*"
                + "|mdb-4.*|messaging.*|connectors.*|wmqMessagingClient.*")) ? Namespace.JAKARTA : Namespace.JAVAX;
    }

    /** Returns the features that take the place of IBM's. */
    public static List<String> ofAdapter(Namespace namespace) {
        return MESSAGING.stream().filter(feature -> feature.javax().matches("(jca|jms|jndi)-.*"))
                .map(feature -> feature.in(namespace)).toList();
    }

    /** Returns the features that the console needs. */
    public static List<String> ofConsole(Namespace namespace) {
        return Stream.concat(MESSAGING.stream(), OTHERS.stream())
                .filter(feature -> feature.javax().matches("(ejbLite|servlet|jaxrs|cdi|jsonp|appSecurity)-.*"))
                .map(feature -> feature.in(namespace)).toList();
    }

    /** Returns whether a feature is of Java EE 6 or Jakarta EE 9, and so conflicts with those of the adapter. */
    public static boolean isTooOld(String feature) {
        return feature.matches("(?i)wmqJmsClient-1\\.1|jms-1\\.1|jca-1\\.6|(jmsMdb|mdb|ejbLite)-3\\.1|connectors-2\\.0"
                + "|messaging-3\\.0|(jakartaee|webProfile)-9.*|servlet-[35]\\.0|cdi-[13]\\.0");
    }

    /** Returns whether a feature is of Java EE 7 or older, and so conflicts with those of the console. */
    public static boolean isTooOldForConsole(String feature) {
        return isTooOld(feature) || feature.matches("(?i)(javaee|webProfile)-[67].*|servlet-3.*|cdi-1.*"
                + "|jaxrs-(1.*|2\\.0)|jsonp-1\\.0|jsf-2\\.[02]|jpa-2\\.[01]|beanValidation-1.*");
    }

    /** Returns whether a configured feature is tied to a Java EE version, and has no counterpart that is known. */
    public static boolean needsNewVersion(String feature) {
        return feature.matches("(?i)(microProfile|mp[a-z]+|springBoot)-.*");
    }

    /** Returns whether a feature is a user's, another product's, or only in IBM's commercial Liberty. */
    public static boolean isForeign(String feature) {
        return feature.matches("(?i)\\w+:.*|(zos|collective|clusterMember|dynamicRouting|scaling|health(Analyzer"
                + "|Manager)|apiDiscovery|batchSMFLogging|productInsights).*");
    }

    /**
     * Returns the features for a server. One that was configured for javax and stays there keeps its own, because the
     * features of Java EE 7 and 8 do not mix.
     */
    public static Set<String> choose(Namespace namespace, List<String> configured, List<ApiUsage> applications,
                                     boolean web, boolean dataSources) {
        Set<String> features = new LinkedHashSet<>();
        MESSAGING.forEach(feature -> features.add(feature.in(namespace)));
        boolean stays = namespace == Namespace.JAVAX && namespaceOf(configured) == Namespace.JAVAX
                && !configured.isEmpty();
        for (String feature : configured) {
            if (!baseName(feature).startsWith("wmq") && MESSAGING.stream().noneMatch(one -> one.isNamed(feature))) {
                features.add(OTHERS.stream().filter(one -> !stays && one.isNamed(feature)).findFirst()
                        .map(one -> one.in(namespace)).orElse(feature));
            }
        }
        if (web && features.stream().noneMatch(one -> one.matches("(?i)(servlet|javaee|jakartaee|webProfile"
                + "|microProfile|jaxrs|jsp|jsf|cdi)-.*") && stays)) {
            features.add(SERVLET.in(namespace));
        }
        if (dataSources && features.stream().noneMatch(JDBC::isNamed)) {
            features.add(JDBC.in(namespace));
        }
        OTHERS.stream().filter(feature -> !stays && applications.stream()
                .anyMatch(usage -> usage.uses(feature.api()).isPresent()))
                .forEach(feature -> features.add(feature.in(namespace)));
        return features;
    }

    private static String baseName(String feature) {
        return feature.replaceFirst("-[\\d.]+$", "").toLowerCase(Locale.ROOT);
    }
}
