// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.application.ClassFile.Declarations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The descriptors of a module, and what its classes add to them. */
final class ModuleFiles {
    /** Group 1 is the module's directory, if any, and group 2 the file name. */
    static final Pattern DESCRIPTOR = Pattern.compile("(?:(.*)/)?(?:META|WEB)-INF/((?:ejb-jar|ejb-jar_merged|web"
            + "|(?:glassfish|payara|sun)-(?:ejb-jar|web)|jboss|jboss-ejb3|jboss-web)\\.xml"
            + "|ibm-(?:ejb-jar|web)-(?:bnd|ext)\\.xm[il]|ibm-managed-bean-bnd\\.xml)");

    final Map<String, Descriptor> descriptors = new TreeMap<>();
    final List<Declarations> classes = new ArrayList<>();
    /** The classes of the application's libraries, which no binding of this module can name. */
    final List<Declarations> libraryClasses = new ArrayList<>();
    /** The listener interfaces of its message-driven beans, where their classes tell. */
    final Map<String, String> listeners = new TreeMap<>();
    final Source source;

    ModuleFiles(Path shown) {
        source = new Source(shown, 1);
    }

    boolean isLibrary(String path) {
        boolean described = descriptors.keySet().stream().anyMatch(name -> !name.contains("managed-bean")
                && !name.matches("jboss\\.xml|sun-.*"));
        return !described && !ModuleConfig.isWeb(path) && classes.stream().noneMatch(type ->
                type.beanType().equals("message-driven") || (!type.beanType().isEmpty() && !path.startsWith("lib/")));
    }
}
