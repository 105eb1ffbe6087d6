// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The APIs that an archive names anywhere: in its modules, its libraries and its configuration files. */
public final class ApiUsage {
    private static final Pattern TEXT = Pattern.compile("(?i).*\\.(xml|properties|jsp[fx]?|tagx?|tld|groovy|ya?ml)");
    /** These are read by WebSphere or by build tools, and not by the application. */
    private static final Pattern METADATA = Pattern.compile("(.*/)?(ibm-[^/]*|META-INF/(maven|ibmconfig)/.*)");
    private static final Pattern COMMENT = Pattern.compile("(?s:<!--.*?(?:-->|\\z))|(?m:^[ \\t]*[#!].*)");
    /** Frameworks integrate with every server and API. That counts only where the application names such a class. */
    private static final Pattern FRAMEWORK = Pattern.compile("(META-INF/versions/\\d+/)?(javax|jakarta"
            + "|org/(springframework|hibernate|apache|eclipse|jboss|quartz|glassfish|aspectj|slf4j|primefaces|mybatis)"
            + "|com/(sun|google|fasterxml|atomikos)|net/(sf|bytebuddy)|ch/qos|io/(netty|micrometer)|oracle)/.*");
    private static final Pattern PLATFORM = Pattern.compile("(javax|jakarta)[./]((?:[a-z]+[./]){1,5})([A-Z]\\w*|\\*)");
    private static final Pattern VENDOR = Pattern.compile("(?:com[./]ibm[./](?:websphere(?![./]samples)|wsspi|ws|ejs"
            + "|ivj|json[./]java|misc|rmi|jsse2?|mq|jms|jakarta|msg)|commonj"
            + "|org[./]springframework[./]scheduling[./]commonj)"
            + "(?:[./][a-z]\\w*){0,12}[./](?:[A-Z]\\w*|\\*)"
            + "|org[./](?:springframework|hibernate)(?:[./][a-z]\\w*){0,12}[./]WebSphere\\w+"
            + "|sun[./]misc[./]BASE64\\w+");
    /** Such as com.ibm.ws.jsf.JSP_UPDATE_CHECK, which other servers ignore. */
    private static final Pattern SETTING = Pattern.compile(".*\\.[A-Z]+_[A-Z_\\d]+");
    /** The adapter has IBM's client. That lacks IBM's own adapter, and some classes of the client of version 7. */
    private static final Pattern MQ = Pattern.compile("com\\.ibm\\.(?!mq\\.(jakarta\\.)?connector|mq\\.jms\\.(services"
            + "|context|JMS\\w+Exception))(mq|jms|jakarta\\.jms|msg\\.client)\\..*");
    /** The APIs that Liberty shares with traditional WebSphere, and Spring's use of them. */
    private static final Pattern ALSO_LIBERTY = Pattern.compile("com\\.ibm\\.(wsspi\\.uow|websphere\\.(uow"
            + "|jtaextensions))\\..*|.*\\.WebSphere(UowTransactionManager|\\w*JtaPlatform)|"
            + LibertyFeatures.IBM_JSON + "|" + LibertyFeatures.IBM_SUBJECT);
    private static final String JAX_RPC = "xml\\.(rpc|registry)\\..*";
    private static final Pattern IBM_ADAPTER = Pattern.compile("com\\.ibm\\.mq\\..*");
    private static final Pattern RESTRICTED = Pattern.compile("method-permission[^>]{0,200}>\\s*"
            + "(<description.{0,2000}?</description>\\s*)?<role-name|<exclude-list", Pattern.DOTALL);
    /** What Java EE 8 had and Jakarta EE 10 has not, with what replaces it. */
    private static final Map<String, String> REMOVED = new TreeMap<>(Map.of(
            "faces\\.bean\\..*", "the managed beans of Faces. Use CDI's @Named",
            "faces\\.el\\..*", "the expression language of Faces 1.1. Use jakarta.el",
            "servlet\\.(SingleThreadModel|http\\.Http(SessionContext|Utils))", "a deprecated class of the Servlet "
                    + "API. Do without it",
            "enterprise\\.inject\\.New", "CDI's @New. Use a @Dependent bean",
            "management\\.j2ee\\..*|enterprise\\.deploy\\..*", "the management or deployment API of J2EE. Use JMX"));

    private static final Pattern RECEIVING = Pattern.compile("create\\w{0,13}(Consumer|Receiver|Browser|Subscriber)"
            + "|springframework[./]jms[./]");

    private final Map<String, Path> vendorClasses = new TreeMap<>();
    private final Set<String> defined = new HashSet<>();
    private final Map<String, Path> platform = new TreeMap<>();
    private final Map<Namespace, Path> namespaces = new HashMap<>();
    private boolean receives;

    public static boolean isScanned(String entry) {
        return entry.endsWith(".class") || (TEXT.matcher(entry).matches() && !METADATA.matcher(entry).matches());
    }

    /** Returns whether a jar's entry is in a framework's package. Nothing in WEB-INF/classes is. */
    public static boolean isFramework(String entry) {
        return FRAMEWORK.matcher(entry).matches();
    }

    /** Returns whether an entry is a class of IBM MQ's client. */
    public static boolean isMqClient(String entry) {
        return entry.matches("com/ibm/(mq/(MQ\\w+|(jmqi|jms|jakarta|headers|pcf|constants)/.*)|msg/client/.*)\\.class");
    }

    /** Returns whether a class belongs to IBM's products, of which this class tells more. */
    static boolean isVendor(String className) {
        return VENDOR.matcher(className).lookingAt();
    }

    public void add(Path shown, String entry, byte[] bytes) {
        String text = FileText.of(entry, bytes);
        boolean code = entry.endsWith(".class");
        if (code) {
            String name = entry.replaceAll("^WEB-INF/classes/|\\.class$", "").replace('/', '.');
            if (name.startsWith("com.ibm.") || name.startsWith("commonj.")) {
                defined.add(name);
                defined.add(name.replaceFirst("[^.]*$", "*"));
            }
        } else {
            text = withoutComments(text);
            impliedApis(entry, text).forEach(api -> platform.putIfAbsent(api, shown));
        }
        receives = receives || (text.contains("jms") && RECEIVING.matcher(text).find());
        VENDOR.matcher(text).results().filter(found -> !SETTING.matcher(found.group()).matches())
                .forEach(found -> vendorClasses.putIfAbsent(found.group().replace('/', '.'), shown));
        PLATFORM.matcher(text).results().forEach(found -> {
            String api = found.group(2).replace('/', '.') + found.group(3);
            platform.putIfAbsent(api, shown);
            // strings such as destinationType=javax.jms.Queue are valid in both namespaces
            if (code && found.group().contains("/") && api.matches("(ejb|jms|servlet|inject|enterprise)\\..*")) {
                namespaces.putIfAbsent(found.group(1).equals("javax") ? Namespace.JAVAX : Namespace.JAKARTA, shown);
            }
        });
    }

    /** Returns whether the code may take messages by itself. With Spring's JMS support, that cannot be ruled out. */
    public boolean receivesMessages() {
        return receives;
    }

    static String withoutComments(String text) {
        return COMMENT.matcher(text).replaceAll("");
    }

    private static List<String> impliedApis(String entry, String text) {
        return switch (entry.replaceFirst("^(.*/)?(META|WEB)-INF/(?=[^/]*$)|^.*(?=\\.jspx?$)", "")) {
            case ".jsp", ".jspx" -> List.of("servlet.jsp.*");
            case "beans.xml" -> List.of("inject.*");
            case "faces-config.xml" -> text.contains("<managed-bean") ? List.of("faces.*", "faces.bean.ManagedBean")
                    : List.of("faces.*");
            case "persistence.xml" -> List.of("persistence.*");
            case "web.xml" -> text.contains("auth-constraint") ? List.of("annotation.security.RolesAllowed")
                    : List.of();
            case "ejb-jar.xml" -> RESTRICTED.matcher(text).find() ? List.of("annotation.security.RolesAllowed")
                    : List.of();
            default -> List.of();
        };
    }

    /** Returns the first file that uses a class. One of Java EE is named without {@code javax.} or {@code jakarta.}. */
    public Optional<Path> uses(String pattern) {
        Predicate<String> wanted = Pattern.compile(pattern).asMatchPredicate();
        return first(platform, wanted).or(() -> first(vendorClasses, wanted.and(name -> !defined.contains(name))));
    }

    public Optional<Path> uses(Namespace namespace) {
        return Optional.ofNullable(namespaces.get(namespace));
    }

    /** Returns the first file that needs a class of IBM MQ's client. */
    public Optional<Path> usesMqClient() {
        return first(vendorClasses, name -> MQ.matcher(name).matches() && !defined.contains(name));
    }

    /** Returns whether the code may cast a destination to one of IBM's classes. */
    public boolean usesMqDestinations() {
        return first(vendorClasses, name -> name.matches("com\\.ibm\\..*jms\\.((MQ|Jms)(Queue|Topic|Destination)|\\*)"))
                .isPresent();
    }

    private static Optional<Path> first(Map<String, Path> files, Predicate<String> wanted) {
        return files.keySet().stream().filter(wanted).findFirst().map(files::get);
    }

    /** Returns the servers that lack a class of IBM's products or of JAX-RPC, and nothing for any other class. */
    Optional<Set<TargetServer>> lacking(String name, Set<TargetServer> others) {
        if (!isVendor(name)) {
            return Optional.of(others).filter(any -> name.matches("javax\\." + JAX_RPC));
        } else if (MQ.matcher(name).matches()) {
            return Optional.of(Set.of());
        }
        return Optional.of(ALSO_LIBERTY.matcher(name).matches() ? TargetServer.LIBERTY.others()
                : IBM_ADAPTER.matcher(name).matches() ? TargetServer.ALL : others);
    }

    /** Returns the uses of what the conversion renames to a class that does not exist. */
    List<Change> jakartaChanges() {
        List<Change> changes = new ArrayList<>();
        REMOVED.forEach((api, text) -> uses(api).ifPresent(file -> changes.add(new Change(file, "uses what Jakarta "
                + "EE 10 has removed: " + text + ", or stay on javax (edition: javax, or --target javax)"))));
        return changes;
    }

    /**
     * Returns one change for each file that names APIs which a new server lacks.
     *
     * @param others the servers of another kind than the old one, which had all that the application needs
     */
    public List<Change> changes(Set<TargetServer> others) {
        Map<Path, Set<String>> nowhere = new TreeMap<>();
        Map<Path, Set<String>> elsewhere = new TreeMap<>();
        Map<Path, Set<String>> libertyOnly = new TreeMap<>();
        vendorClasses.forEach((name, file) -> {
            if (!defined.contains(name) && !MQ.matcher(name).matches()) {
                (ALSO_LIBERTY.matcher(name).matches() ? libertyOnly : others.equals(TargetServer.ALL)
                        || IBM_ADAPTER.matcher(name).matches() ? nowhere : elsewhere)
                        .computeIfAbsent(file, key -> new TreeSet<>()).add(name);
            }
        });
        List<Change> changes = new ArrayList<>();
        nowhere.forEach((file, names) -> changes.add(new Change(file, "uses " + names + ", which no new server has. "
                + "Replace that with standard APIs")));
        elsewhere.forEach((file, names) -> changes.add(new Change(others, file, "uses " + names + ", which another "
                + "kind of server does not have. Replace that with standard APIs")));
        libertyOnly.forEach((file, names) -> changes.add(new Change(TargetServer.LIBERTY.others(), file, "uses " + names
                + ", which needs WebSphere or Liberty. Use Jakarta's API, or Spring's JtaTransactionManager")));
        uses(JAX_RPC).ifPresent(file -> changes.add(new Change(others, file,
                "uses JAX-RPC or JAXR, which the new servers do not have. Move to JAX-WS")));
        return changes.stream().map(Change::whenCalled).toList();
    }
}
