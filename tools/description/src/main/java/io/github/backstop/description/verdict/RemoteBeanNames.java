// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.verdict;

import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.TargetServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the remote beans of a server's applications that Payara would bind to the same global name. */
public final class RemoteBeanNames {
    private final Map<String, List<String>> byGlobalName = new HashMap<>();

    public void add(String application, ArchiveContents contents) {
        contents.remoteBeans().forEach(bean -> byGlobalName.computeIfAbsent(bean.payaraName(), key -> new ArrayList<>())
                .add(bean.name() + " of " + application));
    }

    /** Call it when all applications have been added. */
    public List<Change> clashes(ArchiveContents contents) {
        return contents.remoteBeans().stream().filter(bean -> byGlobalName.get(bean.payaraName()).size() > 1)
                .map(bean -> new Change(Set.of(TargetServer.PAYARA), bean.file(), "is one of the remote beans "
                        + byGlobalName.get(bean.payaraName()) + ", which Payara would all bind to " + bean.payaraName()
                        + ". Give each a mappedName of its own, or a server of its own")).toList();
    }
}
