// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.MqDestinations;
import io.github.backstop.connector.SubscriptionInquiry;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ProductionProfile;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.rules.AdapterVerdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The MQSC for a server's queue managers: what the ports, the console and the applications need there. */
public final class ProductionQueues {
    public static final String FILE = "production.mqsc";

    private static final String INTRODUCTION = """
            * Run each part on its queue manager, after any old server has stopped.
            * A DEFINE of an object that exists fails, and changes nothing. If a topic
            * string has an object already, give that one the model queues and grants.
            * Give each new queue the MAXMSGL of its messages, if that is above 4 MB.
            * The grants name the user that logs in; change it if a channel rule or an
            * MCAUSER maps it. A grant on a name replaces that user's generic profile.
            * Where grants go by group, PRINCIPAL changes the user's primary group.
            """;

    /** A user of a queue manager. Either can be a variable, and the user can be empty. */
    private record Login(String manager, String user) {

        static Login of(Map<String, String> connection) {
            String address = Stream.of("connectionNameList", "hostName", "port").filter(connection::containsKey)
                    .map(name -> name + "=" + connection.get(name)).collect(Collectors.joining(", "));
            return new Login(connection.getOrDefault("queueManager", address.isEmpty() ? "of the ports"
                    : "at " + address), connection.getOrDefault("userName", ""));
        }
    }

    private final Map<String, Map<String, String>> factories = new HashMap<>();
    private final Map<String, Map<String, String>> destinations = new HashMap<>();
    private final Map<String, QueueManagerCommands> byManager = new TreeMap<>();
    private final Map<String, String> adapter;

    private ProductionQueues(Installation plan) {
        adapter = plan.adapter();
        for (PoolPlan pool : plan.pools()) {
            Map<String, String> connection = new HashMap<>(adapter);
            connection.putAll(pool.withVariables());
            factories.put(pool.jndiName(), connection);
        }
        for (DestinationPlan destination : plan.destinations()) {
            destinations.put(destination.jndiName(), withVariables(destination.properties(), destination.variables()));
        }
    }

    public static String script(Installation plan) {
        ProductionQueues queues = new ProductionQueues(plan);
        plan.ports().forEach(queues::port);
        plan.applications().forEach(queues::application);
        StringBuilder script = new StringBuilder(INTRODUCTION);
        queues.byManager.forEach((manager, commands) -> script.append("\n* Queue manager ")
                .append(Quoting.line(manager)).append(".\n").append(commands.text()));
        return script.toString();
    }

    private static Map<String, String> withVariables(Map<String, String> known, Map<String, Placeholder> variables) {
        Map<String, String> values = new HashMap<>(known);
        variables.forEach((name, value) -> values.put(name, "${" + value.variable() + "}"));
        return values;
    }

    private QueueManagerCommands commands(Login login) {
        QueueManagerCommands commands = byManager.computeIfAbsent(login.manager(), any -> new QueueManagerCommands());
        commands.connect(login.user());
        return commands;
    }

    private void port(PortPlan port) {
        Map<String, String> activation = port.activation();
        Map<String, String> connection = new HashMap<>(adapter);
        connection.putAll(activation);
        connection.putAll(factories.getOrDefault(port.lookups().get("connectionFactoryLookup"), Map.of()));
        Login login = Login.of(connection);
        Map<String, String> destination = destinations.getOrDefault(port.lookups().get("destinationLookup"), Map.of());
        Map<String, String> settings = new HashMap<>(adapter);
        settings.putAll(activation);
        settings.putAll(port.settings());
        boolean retriesByTime = AdapterVerdict.retriesByTime(settings);
        if (!activation.getOrDefault("destinationType", "").endsWith("Topic")) {
            String queue = destination.getOrDefault("baseQueueName",
                    activation.getOrDefault("queueName", "<queue of port " + port.name() + ">"));
            if (isNew(port)) {
                commands(login).create(login.user(), plain(queue), port.settings().get("backoutRequeueQueue"),
                        retriesByTime, connection.getOrDefault("channel", ""));
            }
            commands(login).read(login.user(), plain(queue), retriesByTime);
            return;
        }
        String topic = plain(destination.getOrDefault("baseTopicName",
                activation.getOrDefault("topicName", "${topic of port " + port.name() + "}")));
        boolean durable = activation.getOrDefault("subscriptionDurability", "").equalsIgnoreCase("Durable");
        boolean production = ProductionProfile.NAME.equalsIgnoreCase(settings.get("profile"));
        commands(login).subscribe(port.name(), login.user(), new TopicObject(topic), durable,
                production || retriesByTime, retriesByTime);
        if (durable) {
            Map<String, String> subscriber = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            port.beans().forEach(bean -> subscriber.putAll(bean.declared()));
            subscriber.putAll(connection);
            subscription(commands(login), new SubscriptionTerms(topic, subscriber.get("messageSelector"),
                    wildcardFormat(topic, subscriber, destination)), subscriber);
        }
    }

    /** IBM's client resumes a subscription that has its name, topic and selector. No command makes a shared one. */
    private static void subscription(QueueManagerCommands commands, SubscriptionTerms terms,
            Map<String, String> subscriber) {
        if (Boolean.parseBoolean(subscriber.get("sharedSubscription"))) {
            commands.sharedSubscription();
            return;
        }
        String manager = subscriber.getOrDefault("queueManager", "*");
        String name = SubscriptionInquiry.fullName(manager.startsWith("*") ? "<QMNAME>" : manager,
                subscriber.getOrDefault("clientId", "<clientId>"),
                subscriber.getOrDefault("subscriptionName", "<subscriptionName>"));
        commands.subscription(name, terms);
    }

    private static String wildcardFormat(String topic, Map<String, String> subscriber,
            Map<String, String> destination) {
        boolean byConnection = SubscriptionTerms.inheritsCharacterWildcards(topic, subscriber.get("wildcardFormat"));
        return byConnection || setsCharacterWildcards(subscriber) || setsCharacterWildcards(destination)
                ? SubscriptionTerms.CHARACTERS : SubscriptionTerms.LEVELS;
    }

    private static boolean setsCharacterWildcards(Map<String, String> properties) {
        try {
            return MqDestinations.setsCharacterWildcards(properties.getOrDefault("arbitraryProperties", ""));
        } catch (InvalidPropertyException variableOrReportedElsewhere) {
            return false;
        }
    }

    /** A bean that names its port was written for Backstop. Any other has read its queue on an old server. */
    private static boolean isNew(PortPlan port) {
        return port.settings().containsKey("queueName")
                && port.beans().stream().allMatch(bean -> bean.declared().containsKey("listenerPortJndi"));
    }

    /** The code does not say which factory goes with which destination, so each of its users gets each grant. */
    private void application(ApplicationPlan application) {
        List<String> names = Stream.concat(application.modules().stream().flatMap(module -> Stream.concat(
                        module.references().stream().map(ApplicationPlan.BoundReference::jndiName),
                        module.module().components().lookups().stream())),
                application.contents().strings().files().keySet().stream()).map(JndiNames::plain).distinct().toList();
        List<Login> logins = names.stream().map(factories::get).filter(Objects::nonNull).map(Login::of).distinct()
                .toList();
        boolean oneManager = logins.stream().map(Login::manager).distinct().count() == 1;
        boolean receives = application.archive().isEmpty() || application.contents().apis().receivesMessages();
        for (Login login : logins) {
            QueueManagerCommands commands = commands(login);
            for (Map<String, String> destination : names.stream().map(destinations::get).filter(Objects::nonNull)
                    .toList()) {
                if (destination.containsKey("baseTopicName")) {
                    commands.useTopic(login.user(), new TopicObject(plain(destination.get("baseTopicName"))), receives,
                            oneManager);
                    continue;
                }
                String owner = destination.getOrDefault("baseQueueManagerName", "");
                commands.useQueue(login.user(), plain(destination.get("baseQueueName")), receives,
                        owner.isEmpty() ? oneManager : owner.equals(login.manager()));
            }
        }
    }

    /** IBM's client also takes a URI for a name. */
    private static String plain(String name) {
        return name.replaceFirst("^(?:queue://[^/]*/|topic://)([^?]*).*", "$1");
    }
}
