// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.bcel.classfile.ClassFormatException;
import org.apache.bcel.classfile.ConstantPool;
import org.apache.bcel.classfile.ConstantString;

/** The strings of an archive's classes and text files that may name something of the old server. */
public final class NamedStrings {
    private static final Pattern ALSO_LIBERTY = Pattern.compile("(?s)(ejblocal:|local:ejb/|java:comp/websphere/).*"
            + "|jta/usertransaction");
    private static final Pattern WEBSPHERE = Pattern.compile("(?s)(cell/(persistent|nodes|clusters|legacyRoot)|thisNode"
            + "|services/cache)/.*|(wm|tm)/default");
    private static final Pattern IBM_JDK =
            Pattern.compile("(?i)Ibm(NewX509|X509|PKIX|JSSE2?|JCE(FIPS|Plus)?|SecureRandom"
            + "|CertPath)|SSL_TLS(v2)?");
    /** A name with a dot is more likely a file's. */
    private static final Pattern RESOURCE = Pattern.compile("(java:/?)?(jdbc|jms|jboss/datasources)(/[\\w-]+){1,9}"
            + "|java:/?(JmsXA|ConnectionFactory|jboss/DefaultJMSConnectionFactory)");
    private static final Pattern WORD = Pattern.compile("[\\w./:-]++");
    private static final Pattern SERVER_DESCRIPTOR =
            Pattern.compile("(.*/)?((glassfish|payara|sun|jboss|weblogic)-[^/]*|jboss\\.xml)");
    private static final Pattern REFERENCE_NAME = Pattern.compile("-ref-name>[^<]*+|<(lookup|mapped)-name>[^<]*+");
    private static final int LONGEST = 256;
    private static final int VERSION_BYTES = 8;

    private final Set<String> wanted;
    private final Map<String, Path> files = new TreeMap<>();

    /** @param wanted the old server's own names, which can have any form */
    NamedStrings(Set<String> wanted) {
        this.wanted = wanted;
    }

    void add(Path file, String entry, byte[] bytes) {
        if (entry.endsWith(".class")) {
            constants(bytes).forEach(text -> add(file, text));
        } else if (!SERVER_DESCRIPTOR.matcher(entry).matches()) {
            String text = ApiUsage.withoutComments(FileText.of(entry, bytes));
            WORD.matcher(REFERENCE_NAME.matcher(text).replaceAll(" ")).results().forEach(word -> {
                add(file, word.group());
                if (entry.endsWith(".properties")) { // a colon may end the key
                    add(file, word.group().substring(word.group().indexOf(':') + 1));
                }
            });
        }
    }

    void add(Path file, String text) {
        // code may look the name up in steps, and a properties file may escape its colon
        if (text.endsWith("DefaultJMSConnectionFactory") && text.matches("((.*:)?comp/)?DefaultJMSConnectionFactory")) {
            files.putIfAbsent(JndiNames.DEFAULT_FACTORY, file);
        }
        if (text.length() <= LONGEST && (wanted.contains(text) || text.startsWith("ejb/")
                || ((text.indexOf('/') > 0 || text.indexOf(':') > 0 || text.length() < 20) && Stream.of(ALSO_LIBERTY,
                        WEBSPHERE, IBM_JDK, RESOURCE).anyMatch(pattern -> pattern.matcher(text).matches())))) {
            files.putIfAbsent(ClassFile.oneLine(text).strip(), file);
        }
    }

    private static List<String> constants(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            in.skipNBytes(VERSION_BYTES);
            ConstantPool pool = new ConstantPool(in);
            return Stream.of(pool.getConstantPool()).filter(ConstantString.class::isInstance)
                    .map(constant -> ((ConstantString) constant).getBytes(pool)).toList();
        } catch (IOException | ClassFormatException e) {
            return List.of(); // no server can load it, so none of its strings is used
        }
    }

    /** Returns the first file that has each string. */
    public Map<String, Path> files() {
        return files;
    }

    /** Returns whether a string looks like the global name of a data source or a JMS resource. */
    public static boolean isResource(String text) {
        return RESOURCE.matcher(text).matches();
    }

    /**
     * Returns what it means that an application has a name of WebSphere's or of IBM's JDK.
     *
     * @param beanNames those that its bindings give to beans
     */
    public static Optional<Change> change(String text, Path file, Set<String> beanNames) {
        if (ALSO_LIBERTY.matcher(text).matches() || beanNames.contains(text)) {
            return Optional.of(new Change(TargetServer.LIBERTY.others(), file, "names " + text + ", which only "
                    + "WebSphere and Liberty bind. Use a java:global name for a bean, or the standard java:comp name"));
        } else if (WEBSPHERE.matcher(text).matches()) {
            return Optional.of(new Change(file, "names " + text + " of WebSphere's name space. Bind that name on the "
                    + "new server"));
        }
        return Optional.of(new Change(file, "names " + text + " of IBM's JDK 8. Use the JVM's default algorithm or "
                + "provider")).filter(any -> IBM_JDK.matcher(text).matches());
    }
}
