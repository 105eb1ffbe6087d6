// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.ClassFile.Declarations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The descriptors of a module, and what its classes add to them. */
final class ModuleFiles {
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
