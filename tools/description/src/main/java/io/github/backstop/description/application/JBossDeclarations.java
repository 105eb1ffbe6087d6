// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.bcel.classfile.AnnotationEntry;

/**
 * What a class says in terms that only JBoss knows.
 *
 * @param olderAdapter the name in JBoss 4's {@code @ResourceAdapter}, which WildFly ignores; may be empty
 * @param olderPool    whether it has JBoss 4's {@code @PoolClass}
 * @param names        the edits that its {@code @Resource} annotations need on the other servers
 */
public record JBossDeclarations(String olderAdapter, boolean olderPool, List<Change> names) {

    static JBossDeclarations of(AnnotationEntry[] ofClass, List<Change> names) {
        Optional<AnnotationEntry> adapter = ClassFile.find(ofClass, "annotation/ejb/ResourceAdapter");
        return new JBossDeclarations(adapter.map(one -> ClassFile.text(one, "value")).orElse(""),
                ClassFile.find(ofClass, "annotation/ejb/PoolClass").isPresent(), names);
    }

    /**
     * Returns the edit that a {@code @Resource} needs. A binding can replace its target, but not its own name.
     *
     * @param target   its lookup or mappedName, or empty
     * @param followed whether the migration binds or reports the targets of its type
     * @param injected false for an annotation of the class, which must have a name
     */
    static Optional<Change> edit(Path file, String name, String target, boolean followed, boolean injected) {
        if (!followed && JndiNames.isOfWildFly(target)) {
            return change(file, target, "Use the new server's name for that resource");
        }
        if (!JndiNames.isOfWildFly(name)) {
            return Optional.empty();
        }
        if (!injected || !target.isEmpty()) {
            return change(file, name, "Name it " + JndiNames.plain(name));
        }
        if (followed) {
            return change(file, name, "Write lookup in place of name");
        }
        return change(file, name, "Look up the new server's name for that resource");
    }

    private static Optional<Change> change(Path file, String name, String remedy) {
        return Optional.of(new Change(TargetServer.WILDFLY.others(), file, "has a @Resource with " + name
                + ", a name that only WildFly can have. " + remedy));
    }
}
