// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.Source;
import io.github.backstop.migration.edit.ConfigEditor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * What one server of an input other than a cell has. Its reader fills it with resources in the form that a cell has
 * them, so that one plan serves all inputs.
 */
final class ServerInput {
    static final String QUEUE = "MQQueue";
    static final String TOPIC = "MQTopic";
    static final String SPECIFICATION = "MQActivationSpec";

    final Map<String, Resource> resources = new TreeMap<>();
    final List<ListenerPortConfig> ports = new ArrayList<>();
    final List<Origin.Note> notes = new ArrayList<>();
    final Set<String> keptNames = new HashSet<>();
    final Map<String, String> users = new HashMap<>();
    final Source source;

    ServerInput(Path file) {
        source = new Source(file.getFileName(), 1);
    }

    void add(String kind, String jndiName, Map<String, String> values, Source at) {
        Map<String, String> all = new LinkedHashMap<>(values);
        all.values().removeIf(String::isEmpty);
        all.put("jndiName", jndiName);
        if (jndiName.isEmpty() || resources.containsKey(jndiName)) {
            resources.put(jndiName + "\n" + resources.size(), Resource.of(Resource.UNBOUND + kind, all, at));
        } else {
            resources.put(jndiName, Resource.of(kind, all, at));
        }
    }

    void note(Source at, String text) {
        notes.add(new Origin.Note(at.file(), at.line(), text));
    }

    /** Returns the applications with each message-driven bean bound anew. */
    static List<Application> rebind(List<Application> applications, UnaryOperator<BeanBinding> binding) {
        return applications.stream().map(application -> application.with(application.modules().stream()
                .map(module -> module.with(module.beans().stream().map(binding).toList())).toList())).toList();
    }

    /** Returns the cell of an archive alone. */
    Cell cell(List<Application> applications, ServerRuntime runtime, boolean ibmAdapter) {
        return cell(applications, new Origin(Origin.Type.ARCHIVE, Namespace.JAKARTA, notes, Set.of(),
                Origin.Liberty.NONE, Map.of(), Map.of(name(), runtime), ibmAdapter), Optional.empty());
    }

    /** Returns the cell of a server's configuration. */
    Cell cell(List<Application> applications, Origin.Type type, Namespace namespace, Origin.Liberty liberty,
              InputVariables variables, ServerRuntime runtime, ConfigEditor editor) {
        notes.addAll(variables.notes());
        return cell(applications, new Origin(type, namespace, notes, keptNames, liberty, variables.variables(),
                Map.of(name(), runtime), true), Optional.of(editor));
    }

    private Cell cell(List<Application> applications, Origin origin, Optional<ConfigEditor> editor) {
        ServerConfig server = new ServerConfig("", name(), "", ports, Map.of(), List.of(), source);
        return new Cell(name(), List.of(server), Map.of(server.path(), resources), applications, Map.of(),
                new Security(users), origin, editor);
    }

    private String name() {
        return source.file().toString().replaceFirst("(?<=[^.])\\.[^.]*$", "");
    }
}
