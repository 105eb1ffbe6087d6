// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import io.github.backstop.description.application.FileText;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.ProductionProfile;
import io.github.backstop.formats.text.ByteOrderMark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Edits WildFly's XML or scripts. Backstop is deployed under the name that IBM's archive had, so that bindings,
 * annotations and module dependencies which name the adapter stay valid.
 */
public final class WildFlyEditor implements ConfigEditor {
    private static final Pattern IBM_CLASS = Pattern.compile("com\\.ibm\\.mq\\.(?:jakarta\\.)?connector\\.outbound\\."
            + "(?:(Managed\\w*ConnectionFactory)Impl|MQ(Queue|Topic)Proxy)");
    /** A command with its continuation lines. */
    private static final Pattern COMMAND = Pattern.compile("(?m)^[ \\t]*+((?:[^\\r\\n]*\\\\[ "
            + "\\t]*+(?:\\r\\n?+|\\n))*+[^\\r\\n]*+)");
    private static final Pattern DEPLOY = Pattern.compile("(?:deploy|deployment\\s+deploy-file)\\s+(?:--\\S+\\s+)*+"
            + "(\\S+)");
    private static final Pattern MODULE = Pattern.compile("(?<![\\w-])module\\s*=\\s*[^,)]+");
    private static final String INTERVAL = "reconnectionRetryInterval";

    /**
     * One of IBM's adapters.
     *
     * @param archive    the name of its deployment; for a module, one that is made from its id
     * @param additions  of a script: the lines that add it
     * @param properties the names of those that are set
     */
    public record Adapter(String id, String archive, int line, Set<Integer> additions, Set<String> properties) { }

    private final Path main;
    private final Map<Path, byte[]> files;
    private final boolean script;
    private final List<Adapter> adapters;
    private final List<Origin.Note> recoveryGaps;

    /** @param files the input, and the scripts that it runs */
    public WildFlyEditor(Path main, Map<Path, byte[]> files, boolean script, List<Adapter> adapters,
                         List<Origin.Note> recoveryGaps) {
        this.main = main;
        this.files = files;
        this.script = script;
        this.adapters = adapters;
        this.recoveryGaps = recoveryGaps;
    }

    @Override
    public List<Origin.Note> recoveryGaps() {
        return recoveryGaps;
    }

    @Override
    public Edits edit(EditPlan plan) {
        Namespace namespace = plan.namespace();
        boolean production = plan.production();
        List<Origin.Note> notes = new ArrayList<>();
        Map<Path, byte[]> changed = new HashMap<>();
        files.forEach((path, bytes) -> {
            TextEdit edit = new TextEdit(bytes, script ? ByteOrderMark.orUtf8(bytes) : FileText.xmlCharset(bytes));
            IBM_CLASS.matcher(edit.text).results().forEach(found -> edit.replace(found.start(), found.end(),
                    "io.github.backstop.ra." + (found.group(1) == null ? "Backstop" + found.group(2)
                            : "outbound.Backstop" + found.group(1))));
            if (script) {
                script(edit, path.equals(main), namespace, production);
            } else {
                EditableElement root = EditableElement.parse(edit);
                Stream.concat(Stream.of(root), root.descendants()).filter(one -> one.name.equals("resource-adapter"))
                        .forEach(element -> xml(element, production));
            }
            edit.result().ifPresent(result -> changed.put(path, result));
        });
        for (Adapter adapter : adapters) {
            adapter.properties().stream().filter(name -> name.equals("startupRetryCount")
                    || (production && ProductionProfile.isOverriddenBy(name))).sorted().forEach(name -> notes.add(
                    new Origin.Note(main.getFileName(), adapter.line(), "keeps " + name + (name.startsWith("startup")
                            ? ", which has no effect. A port retries a failed start by reconnectionRetryCount"
                            : ", which overrides the production profile. Remove it"))));
        }
        return Edits.of(main.getParent(), changed, "replace IBM's archive under its own name: " + adapters.stream()
                .map(adapter -> "deploy --force " + deployment(adapter, namespace)).distinct()
                .collect(Collectors.joining("; ")) + ". Unless it has a node id, start each server with its own "
                + "-Djboss.tx.node.id, or Backstop refuses two-phase commits", notes);
    }

    private static String deployment(Adapter adapter, Namespace namespace) {
        return namespace.adapter() + " --name=" + adapter.archive() + " --runtime-name=" + adapter.archive();
    }

    /** Returns what the adapter needs so that ports reconnect as before, or follow the profile. */
    private static Map<String, String> additions(Adapter adapter, boolean production) {
        return production ? Map.of("profile", ProductionProfile.NAME)
                : adapter.properties().contains(INTERVAL) ? Map.of() : Map.of(INTERVAL, "300000");
    }

    private void xml(EditableElement element, boolean production) {
        String id = element.get("id").isEmpty()
                ? element.children("archive").map(EditableElement::text).findFirst().orElse("") : element.get("id");
        adapters.stream().filter(adapter -> adapter.id().equals(id)).findFirst().ifPresent(adapter -> {
            element.children("module").forEach(module -> module.replace("<archive>" + adapter.archive()
                    + "</archive>"));
            additions(adapter, production).forEach((name, value) -> {
                String property = "<config-property name=\"" + name + "\">" + value + "</config-property>";
                element.children.stream().filter(child -> child.name.matches("connection-definitions|admin-objects"))
                        .findFirst().ifPresentOrElse(next -> next.addBefore(property), () ->
                                element.addChild(property));
            });
        });
    }

    private void script(TextEdit edit, boolean isMain, Namespace namespace, boolean production) {
        int line = 1;
        int counted = 0;
        for (Matcher command = COMMAND.matcher(edit.text); command.find();) {
            line += edit.lineBreaks(counted, command.start());
            counted = command.start();
            String text = command.group(1);
            Matcher deploy = DEPLOY.matcher(text);
            for (Adapter adapter : adapters) {
                if (deploy.lookingAt() && (deploy.group(1).replaceAll(".*[/\\\\]|\"", "").equals(adapter.archive())
                        || text.contains("name=" + adapter.archive()))) {
                    edit.replace(command.start(1), command.end(1), "deploy " + (text.contains("--force") ? "--force "
                            : "") + deployment(adapter, namespace) + groups(text));
                    break;
                } else if (isMain && adapter.additions().contains(line) && text.contains(":add")) {
                    MODULE.matcher(text).results().forEach(module -> edit.replace(command.start(1) + module.start(),
                            command.start(1) + module.end(), "archive=" + adapter.archive()));
                    String address = text.substring(0, text.indexOf(":add")).replaceAll("\\\\\\s*[\\r\\n]\\s*|/$", "");
                    additions(adapter, production).forEach((name, value) -> edit.insert(command.end(1),
                            "\n" + edit.text.substring(command.start(), command.start(1))
                                    + (address.isEmpty() ? "." : address) + "/config-properties=" + name
                                    + ":add(value=" + value + ")"));
                }
            }
        }
    }

    /** Returns the options of a deployment that say where it goes. */
    private static String groups(String command) {
        return Pattern.compile(" --(all-)?server-groups\\S*| --disabled").matcher(command).results()
                .map(MatchResult::group).collect(Collectors.joining());
    }
}
