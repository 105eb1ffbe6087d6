// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.description.application.ClassFile.Declarations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Names the annotated beans that the migration leaves out, each with the reason. One that may have run on the old
 * server spoils the verdict. A cell has a binding for each bean that ran, so there they are only notes.
 */
public final class SkippedBeans {
    /** Whether a module's annotations count, or else why not. */
    public enum Annotations { READ, OLD_WEB_XML, OLD_EJB_JAR, EJB_JAR_WITHOUT_VERSION, METADATA_COMPLETE }

    /** @param module empty for a class that is in none */
    private record Unread(String module, Declarations type) { }

    private final List<Unread> unread = new ArrayList<>();
    private final Set<Change> changes = new LinkedHashSet<>();
    private final Set<Change> notes = new LinkedHashSet<>();

    /** Takes a class from a place where the migration looks for no beans. */
    public void addUnread(String module, Path file, byte[] bytes) {
        if (!new String(bytes, StandardCharsets.ISO_8859_1).contains("/ejb/MessageDriven;")) {
            return;
        }
        try {
            ClassFile.read(file, bytes).filter(Declarations::isMessageDriven)
                    .ifPresent(type -> unread.add(new Unread(module, type)));
        } catch (IOException damaged) {
            // the conversion reports that
        }
    }

    /** @param bound the names of the beans that descriptors have brought to light, by module */
    public void checkUnread(Map<String, List<String>> bound, Origin.Type origin) {
        for (Unread one : unread) {
            if (!isBound(one, bound)) {
                String reason = one.module().isEmpty() ? "it is in no packed module. Pack it into an EJB jar"
                        : "it is in a library, and in a framework's package. Move it to the module's own classes";
                add(noPort(one.type(), reason).whenCalled(), origin != Origin.Type.CELL);
            }
        }
    }

    private static boolean isBound(Unread one, Map<String, List<String>> bound) {
        String name = one.type().beanName();
        if (one.module().isEmpty()) {
            return bound.values().stream().anyMatch(names -> names.contains(name));
        }
        return bound.getOrDefault(one.module(), List.of()).contains(name);
    }

    /** @param declared the classes that the module's ejb-jar.xml names, by bean */
    public void checkModule(List<Declarations> classes, Map<String, String> declared, Annotations annotations,
                            Origin.Type origin) {
        List<Declarations> beans = classes.stream().filter(type -> !type.beanType().isEmpty()).toList();
        if (annotations == Annotations.OLD_WEB_XML && origin.mayBeJBoss()) {
            beans.forEach(this::hiddenByWebXml);
            return;
        }
        Map<String, String> owners = new HashMap<>(declared);
        beans.forEach(type -> owners.putIfAbsent(type.beanName(), type.name()));
        for (Declarations type : beans) {
            if (type.isMessageDriven() && !declared.containsValue(type.name())) {
                undeclared(type, owners.get(type.beanName()), annotations, origin);
            }
        }
    }

    /** JBoss reads the annotations of all beans beside such a file, also of those that a descriptor declares. */
    private void hiddenByWebXml(Declarations type) {
        Change change = new Change(type.file(), "has the " + type.beanType() + " bean " + name(type) + ", whose "
                + "annotations are not carried over, because web.xml has no version of 2.5 or later. Raise that to "
                + "3.0, or remove the class if it never ran");
        changes.add(type.isMessageDriven() ? change : change.whenCalled());
    }

    /** @param owner the class that has got its bean name */
    private void undeclared(Declarations type, String owner, Annotations annotations, Origin.Type origin) {
        if (annotations == Annotations.OLD_WEB_XML) {
            notes.add(noPort(type, "web.xml has no version of 2.5 or later"));
        } else if (annotations == Annotations.METADATA_COMPLETE) {
            notes.add(noPort(type, "ejb-jar.xml is metadata-complete and does not name that class"));
        } else if (annotations == Annotations.OLD_EJB_JAR) {
            notes.add(noPort(type, "ejb-jar.xml is older than version 3.0 and does not name that class"));
        } else if (annotations == Annotations.EJB_JAR_WITHOUT_VERSION) {
            add(noPort(type, "ejb-jar.xml has no version. If the bean is to run, give it version 3.0").whenCalled(),
                    origin.mayBeJBoss());
        } else if (!owner.equals(type.name())) {
            add(noPort(type, ClassFile.oneLine(owner) + " also has the bean name " + type.beanName() + ". Give each "
                    + "a name of its own").whenCalled(), origin != Origin.Type.CELL);
        }
    }

    private static Change noPort(Declarations type, String reason) {
        return new Change(type.file(), "has the message-driven bean " + name(type) + ", which gets no port, because "
                + reason);
    }

    private static String name(Declarations type) {
        return ClassFile.oneLine(type.name());
    }

    private void add(Change change, boolean mayHaveRun) {
        if (mayHaveRun) {
            changes.add(change);
        } else {
            notes.add(change);
        }
    }

    public Set<Change> changes() {
        return changes;
    }

    /** Returns what the report says outside the verdict. */
    public Set<Change> notes() {
        return notes;
    }
}
