// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.verdict;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.EnvironmentVariable;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.rules.AdapterVerdict;
import io.github.backstop.description.rules.Refusal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds why a bean would not be activated. A server also gives the adapter the properties that the bean declares. */
public record PortCheck(PortPlan port, BeanBinding bean, Origin origin, ServerFacts facts) {
    private static final String PER_BEAN = "useJNDI|poolTimeout|receiveC.*|destinationType|queueName";
    private static final String FREE_TEXT = "subscriptionName|hostName|userName|localAddress|ssl.*|.*Exit(Init)?";
    private static final String USED_AS_TEXT = FREE_TEXT + "|username|password|clientId|messageSelector"
            + "|connectionNameList|ccdtURL|applicationName|arbitraryProperties";

    public List<Change> changes() {
        if (facts.pool(port.lookups().getOrDefault(PortPlan.FACTORY, "")).isEmpty()) {
            return List.of(); // its verdict has a better reason
        }
        Map<String, Set<TargetServer>> found = new LinkedHashMap<>();
        Map<Map<String, String>, List<String>> asked = new HashMap<>(); // most servers give the adapter the same
        for (TargetServer server : TargetServer.values()) {
            refusals(server, asked.computeIfAbsent(specification(bean, server), this::ofTheAdapter)).forEach(text ->
                    found.computeIfAbsent(text, key -> EnumSet.noneOf(TargetServer.class)).add(server));
        }
        return found.entrySet().stream().map(one -> new Change(one.getValue(), bean.source().file(),
                "has bean " + bean.bean() + " with " + one.getKey() + ". Change that")).toList();
    }

    private List<String> ofTheAdapter(Map<String, String> specification) {
        Map<String, String> all = new HashMap<>(specification);
        List<String> refusals = new ArrayList<>(texts(AdapterVerdict.ofValues(all)));
        Map<String, String> factory = factory();
        all.putAll(factory);
        Stream.of("queueName", "topicName").filter(port.activation()::containsKey)
                .forEach(name -> all.putIfAbsent(name, written(name, port.activation().get(name))));
        boolean topic = port.activation().getOrDefault("destinationType", "").endsWith("Topic");
        refusals.addAll(texts(AdapterVerdict.ofPort(all, topic))); // an activation also checks the bean alone
        all.putAll(port.settings());
        refusals.addAll(texts(AdapterVerdict.ofConnection(all)));
        refusals.addAll(texts(AdapterVerdict.ofPort(all, topic)));
        if (!refusals.isEmpty()) {
            refusals.removeAll(texts(AdapterVerdict.ofConnection(factory))); // the factory's own findings
        }
        return refusals;
    }

    private List<String> refusals(TargetServer server, List<String> ofTheAdapter) {
        List<String> refusals = new ArrayList<>(ofTheAdapter);
        if (port.beans().size() > 1
                && (factory().containsKey("clientId") || specification(bean, server).containsKey("clientId"))) {
            refusals.add("a clientId, which the other beans of its port cannot use as well");
        } else if (port.beans().size() > 1 && !common(bean, server).equals(common(port.beans().get(0), server))) {
            refusals.add("other activation properties than " + port.beans().get(0).bean() + " on the same port");
        }
        boolean expands = server == TargetServer.WILDFLY && origin.type() == Origin.Type.WILDFLY;
        if (!expands && origin.type() != Origin.Type.CELL) {
            addExpressions(server, refusals);
        }
        if (server == TargetServer.LIBERTY) {
            addLibertyRefusals(refusals);
        }
        return refusals;
    }

    private static List<String> texts(List<Refusal> refusals) {
        return refusals.stream().map(Refusal::toString).toList();
    }

    private Map<String, String> factory() {
        return facts.pool(port.lookups().get(PortPlan.FACTORY)).orElseThrow().withVariables();
    }

    /** An expression does no harm if the adapter accepts its text, and then takes the factory's value instead. */
    private void addExpressions(TargetServer server, List<String> refusals) {
        Map<String, String> texts = new TreeMap<>(specification(bean, server));
        texts.values().removeIf(value -> !value.contains("$_{"));
        Set<String> overridden = new HashSet<>(factory().keySet());
        if (overridden.contains("connectionNameList") || overridden.contains("ccdtURL")) {
            overridden.add("hostName");
        }
        texts.forEach((name, text) -> {
            List<String> refused = texts(AdapterVerdict.ofValues(Map.of(name, text)));
            String expression = "an expression in " + name + ", which ";
            if (overridden.contains(name.replace("username", "userName"))) {
                if (refusals.removeAll(refused)) {
                    refusals.add(expression + server + " does not expand. The property can be removed, as the port's "
                            + "factory has it");
                }
            } else if (refused.isEmpty() && name.matches(USED_AS_TEXT) && !port.activation().containsKey(name)) {
                refusals.add(expression + "the adapter would get as text"); // the port's own are judged elsewhere
            }
        });
    }

    private void addLibertyRefusals(List<String> refusals) {
        if (bean.declared().containsKey("destination") && !port.lookups().containsKey(PortPlan.DESTINATION)) {
            refusals.add("a destination that is no JNDI name, although Liberty looks it up");
        }
        bean.declared().forEach((name, value) -> {
            if (value.contains("${") && name.matches("messageSelector|subscriptionName")) {
                refusals.add("an expression in " + name + ", which Liberty does not expand");
            }
        });
    }

    private Map<String, String> specification(BeanBinding of, TargetServer server) {
        Map<String, String> declared = new HashMap<>(of.declared());
        declared.replaceAll((name, value) -> value.replace("${", "$_{")); // the adapter gets it as text
        Map<String, String> all = port.binding(of, server, UnaryOperator.identity());
        all.replaceAll(this::written);
        declared.forEach(server == TargetServer.LIBERTY ? all::put : all::putIfAbsent);
        if (all.containsKey("clientID")) {
            all.putIfAbsent("clientId", all.remove("clientID"));
        }
        return all;
    }

    /** Returns a value of the binding as the new descriptors have it. */
    private String written(String name, String value) {
        if (origin.needsFactorysVariable(value)
                && EnvironmentVariable.of(factory().getOrDefault(name, "")).isPresent()) {
            return factory().get(name);
        }
        return origin.isUnresolved(value) ? value.replace("${", "$_{") : value;
    }

    /** Returns what the beans of one port must agree on, without the defaults that descriptors often spell out. */
    private Map<String, String> common(BeanBinding of, TargetServer server) {
        Map<String, String> common = new TreeMap<>(specification(of, server));
        common.keySet().removeIf(name -> name.matches(PER_BEAN)
                || !(AdapterVerdict.restricts(name) || name.matches(FREE_TEXT)) || factory().containsKey(name));
        common.values().removeAll(Set.of("Auto-acknowledge", "NonDurable"));
        return common;
    }
}
