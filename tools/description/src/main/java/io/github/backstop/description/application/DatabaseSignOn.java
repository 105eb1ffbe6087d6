// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.generic.ConstantPoolGen;
import org.w3c.dom.Element;

/**
 * A data source with {@code res-auth} Application. WebSphere falls back to the data source's own user when the code
 * names none, and Payara refuses the connection.
 */
final class DatabaseSignOn {
    private static final String DATA_SOURCE = "javax.sql.DataSource";
    /** With these settings, a framework names a user. */
    private static final Pattern CONFIGURED_USER = Pattern.compile("UserCredentialsDataSourceAdapter"
            + "|hibernate\\.connection\\.username|persistence\\.jdbc\\.user|openjpa\\.ConnectionUserName");

    private final Set<Path> notRepaired = new TreeSet<>();
    private boolean withUser;
    private boolean withoutUser;

    /** Notes how a class or a configuration file gets its connections. */
    void add(String entry, byte[] bytes) {
        String text = FileText.of(entry, bytes);
        withUser |= CONFIGURED_USER.matcher(text).find();
        if (entry.endsWith(".class") && text.contains("javax/sql/DataSource")) {
            try {
                ConstantPoolGen constants = new ConstantPoolGen(new ClassParser(new ByteArrayInputStream(bytes), entry)
                        .parse().getConstantPool());
                withUser |= calls(constants, "Ljava/lang/String;Ljava/lang/String;");
                withoutUser |= calls(constants, "");
            } catch (IOException | RuntimeException damaged) {
                // the conversion reports that
            }
        }
    }

    private static boolean calls(ConstantPoolGen constants, String parameters) {
        return constants.lookupInterfaceMethodref(DATA_SOURCE, "getConnection",
                "(" + parameters + ")Ljava/sql/Connection;") >= 0;
    }

    /** Notes a class whose {@code @Resource} has this setting. */
    void annotated(Path file) {
        notRepaired.add(file);
    }

    /** Call it when all classes are known: with Container, Payara would ignore a user that the code names. */
    List<String> repair(Path file, Element descriptor) {
        List<String> repairs = new ArrayList<>();
        for (Element reference : XmlDocuments.descendants(descriptor, "resource-ref")) {
            if (!DescriptorRepair.text(reference, "res-type").equals(DATA_SOURCE)
                    || !DescriptorRepair.text(reference, "res-auth").equalsIgnoreCase("Application")) {
                continue;
            }
            if (withUser) {
                notRepaired.add(file);
            } else {
                XmlDocuments.children(reference, "res-auth").get(0).setTextContent("Container");
                repairs.add("set the res-auth of " + ClassFile.oneLine(DescriptorRepair.text(reference, "res-ref-name"))
                        + " to Container, since the code names no user");
            }
        }
        return repairs;
    }

    List<Change> changes() {
        return notRepaired.stream().filter(any -> withoutUser || !withUser).map(file -> new Change(
                Set.of(TargetServer.PAYARA), file, "signs on to a data source itself, and Payara then refuses "
                        + "getConnection() without a user. Use container sign-on wherever the code names none")
                        .whenCalled())
                .toList();
    }
}
