// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses, before the first change, what Payara would get wrong without an error, or only halfway. */
record DomainChecks(DomainPlan plan) {

    void run() throws IOException, InterruptedException, RefusedException {
        checkValues();
        checkOperator();
        for (Change change : plan.work().changes()) {
            if (!change.isRemoval()) {
                check(change);
            }
        }
        checkEnvironment();
    }

    private void checkValues() throws RefusedException {
        Map<String, String> variables = plan.work().variables();
        if (variables.getOrDefault(Work.OPERATOR_PASSWORD, "").chars().anyMatch(Character::isWhitespace)) {
            throw new RefusedException("Payara refuses a space in the password of the user operator.");
        }
        Map<String, String> byAlias = new HashMap<>();
        for (String variable : plan.aliased()) {
            String other = byAlias.put(Aliases.nameOf(variable), variable);
            if (other != null) {
                throw new RefusedException(other + " and " + variable + " would share a password alias, because "
                        + "Payara ignores the case of its name. Rename one of them.");
            }
        }
    }

    /** Each line of the file realm has a name, a hash and the groups. */
    private void checkOperator() throws IOException, RefusedException {
        Work work = plan.work();
        Path users = plan.domain().config("keyfile");
        if (work.variables().getOrDefault(Work.OPERATOR_PASSWORD, "").isEmpty()
                || !work.changedVariables().contains(Work.OPERATOR_PASSWORD) || !Files.exists(users)) {
            return;
        }
        for (String line : Files.readAllLines(users, StandardCharsets.ISO_8859_1)) {
            if (line.startsWith("operator;") && !List.of(line.split("[;,]")).contains(DomainUpdate.OPERATORS)) {
                throw new RefusedException("The domain has a user operator without the group " + DomainUpdate.OPERATORS
                        + ", who may belong to another application. Add that group, or leave out operatorPassword "
                        + "and log in with --user.");
            }
        }
    }

    private void check(Change change) throws IOException, RefusedException {
        ServerObject object = change.object();
        Charset locale = Charset.forName(System.getProperty("native.encoding"));
        if (!locale.newEncoder().canEncode(object.name() + object.properties())) {
            throw new RefusedException(object.name() + " has a character that asadmin cannot take in " + locale
                    + ". Use a UTF-8 locale.");
        }
        if (object.kind() == Kind.DRIVER) {
            new DomainFiles(plan.domain()).refuseTwin(object, namesOf(Kind.DRIVER,
                    Stream.concat(plan.work().objects().stream(), removed())));
        }
        Optional<Deployment> adapter = Deployment.of(object, Deployment.all(plan.domain(), plan.xml()))
                .filter(deployment -> deployment.kind() == Kind.ADAPTER && change.filesChanged());
        if (adapter.isPresent() && adapter.get().archive().isEmpty()) {
            throw new RefusedException("The adapter was not deployed from an archive into "
                    + adapter.get().unpacked().getParent() + ", so install cannot replace it.");
        }
        for (Resource resource : plan.resources(object)) {
            if (plan.xml().resource(resource.type(), resource.name()).isPresent()) {
                checkExisting(change, resource);
            }
        }
    }

    private void checkExisting(Change change, Resource resource) throws RefusedException {
        Set<String> leaving = removed().map(ServerObject::name).collect(Collectors.toSet());
        boolean isPool = resource.type() == ResourceType.CONNECTOR_POOL || resource.type() == ResourceType.JDBC_POOL;
        List<String> users = (isPool ? plan.xml().namesOf(resource) : List.of(resource.name())).stream()
                .filter(name -> !leaving.contains(name)).toList();
        if (change.isAddition() && resource.type() != ResourceType.ADAPTER_CONFIG && !users.isEmpty()) {
            throw new RefusedException("The domain has a " + resource.type().element + " " + resource.name()
                    + " for another purpose. Give " + change.object().name() + " another name, or another pool.");
        }
        // In a dotted name, * is a wildcard, = ends the name, and _ also matches -.
        String spelling = resource.name().replace('_', '-');
        if (resource.name().matches(".*[*=].*") || plan.xml().resources(resource.type()).stream()
                .filter(other -> other.name().replace('_', '-').equals(spelling)).count() > 1) {
            throw new RefusedException("asadmin set cannot tell " + resource.name() + " from other resources, because "
                    + "its name has * or =, or differs from another only in _ and -. Rename it.");
        }
    }

    private void checkEnvironment() throws IOException, InterruptedException, RefusedException {
        Work work = plan.work();
        References references = plan.references();
        EnvironmentFile file = new EnvironmentFile(plan.domain());
        if (!plan.environment(references, file.names()).isEmpty()) {
            file.checkLoader();
        }
        Set<String> others = new TreeSet<>(references.required());
        others.removeAll(work.variables().keySet());
        others.removeAll(file.names());
        List<String> lacking = work.restart() ? file.lacking(others) : List.of();
        if (!lacking.isEmpty()) {
            throw new RefusedException("The restart needs variables that this shell lacks: " + String.join(" ", lacking)
                    + ". The domain or one of its applications reads them, so export them.");
        }
    }

    private Stream<ServerObject> removed() {
        return plan.work().changes().stream().filter(Change::isRemoval).map(Change::object);
    }

    private static Set<String> namesOf(Kind kind, Stream<ServerObject> objects) {
        return objects.filter(object -> object.kind() == kind).map(ServerObject::name).collect(Collectors.toSet());
    }
}
