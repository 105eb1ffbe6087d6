// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.XmlElement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the transaction service, the JVM's settings and the name bindings of a cell's server. */
final class WebSphereRuntime {
    static final int DEFAULT_TIMEOUT = 120;

    private static final Pattern ARGUMENT = Pattern.compile("(?:[^\\s\"]++|\"[^\"]*+\")++");

    private final RuntimeSettings settings = new RuntimeSettings();
    private final Variables variables;

    WebSphereRuntime(XmlElement server, Variables variables) {
        this.variables = variables;
        XmlElement transactions = server.descendants("services").filter(service -> service.is("TransactionService"))
                .findFirst().orElse(new XmlElement("", server.source()));
        settings.timeout(value(transactions, "totalTranLifetimeTimeout"),
                value(transactions, "propogatedOrBMTTranLifetimeTimeout"), DEFAULT_TIMEOUT, "WebSphere's default",
                transactions.source());
        if (!value(transactions, "transactionLogDirectory").isEmpty()) {
            settings.note(transactions.source(), "has transactionLogDirectory="
                    + value(transactions, "transactionLogDirectory") + ", which is not carried over. The new server "
                    + "keeps its log in its own directory, and cannot finish WebSphere's transactions. Let WebSphere "
                    + "end them, and keep the new server's log on storage that is as safe");
        }
        if (transactions.get("acceptHeuristicHazard").equals("true")) {
            settings.note(transactions.source(), "has acceptHeuristicHazard=true, which is not carried over. The new "
                    + "server has its own rule. Check how it treats a resource without XA in a transaction with "
                    + "others");
        }
        server.descendants("jvmEntries").forEach(this::jvm);
        server.descendants("environment").forEach(entry -> {
            settings.lose(entry.get("name"), TargetServer.ALL);
            settings.note(entry.source(), "sets the environment variable " + entry.get("name")
                    + ", which is not carried over. Code that reads it finds no value. Set it for the new server");
        });
    }

    private String value(XmlElement element, String attribute) {
        return variables.resolve(element.get(attribute));
    }

    private void jvm(XmlElement jvm) {
        jvm.children("systemProperties").forEach(property ->
                settings.property(property.get("name"), value(property, "value"), property.source()));
        List<String> others = new ArrayList<>();
        ARGUMENT.matcher(value(jvm, "genericJvmArguments")).results()
                .map(found -> found.group().replace("\"", "").split("=", 2)).forEach(pair -> {
                    if (pair[0].startsWith("-D")) {
                        settings.property(pair[0].substring(2), pair.length == 1 ? "" : pair[1], jvm.source());
                    } else {
                        others.add(pair[0]);
                    }
                });
        Stream.of("initialHeapSize", "maximumHeapSize").filter(name -> !jvm.get(name).matches("0?"))
                .forEach(name -> others.add(name + "=" + jvm.get(name)));
        Stream.of("classpath", "bootClasspath").filter(name -> jvm.children(name).anyMatch(one -> !one.text()
                .isEmpty()))
                .forEach(others::add);
        if (!others.isEmpty()) {
            settings.note(jvm.source(), "has the JVM options " + others + ", which are not carried over. Give the new "
                    + "server those that it needs");
        }
    }

    /** @param prefixes those that a lookup puts before a name of this scope */
    void nameBindings(XmlElement root, List<String> prefixes) {
        for (XmlElement binding : root.name().equals("XMI") ? root.children() : List.of(root)) {
            List<String> names = prefixes.stream().map(prefix -> prefix + value(binding, "nameInNameSpace")).toList();
            if (binding.is("StringNameSpaceBinding")) {
                settings.bind(names, value(binding, "stringToBind"), binding.source());
            } else {
                settings.leave(names, "it is of the kind " + binding.kind() + ". Bind it yourself", binding.source());
            }
        }
    }

    ServerRuntime build() {
        return settings.build();
    }
}
