// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.port.failure.TrashName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The MQSC for one queue manager. A command with a name that the input does not have is written as a comment, so that
 * the file runs as it is.
 */
final class QueueManagerCommands {
    private static final String CONSUMER_AND_CONSOLE = "GET,BROWSE,INQ,PUT,PASSALL";
    /** For the dead-letter queue and a topic's backout queue, which hold other applications' messages too. */
    private static final String PUT_ONLY = "INQ,PUT,PASSALL";
    private static final String QUEUE = "QUEUE";
    private static final String TOPIC = "TOPIC";

    private static final String DURABLE_NOTE = """
            * Run DEFINE SUB only when the old server and the topic's publishers have
            * stopped, or a publication can be processed twice. DISPLAY SUB then names
            * the queue for the grant on <DEST of the subscription>.
            """;
    private static final String SHARED_NOTE = """
            * A shared subscription's queue exists once its port has tried to start. Then
            * DISPLAY SUB(*) DEST names it, and backstop check prints its grant.
            """;
    private static final String TOPIC_BACKOUT_NOTE = """
            * Every subscriber to a topic shares its backout queue. The console needs GET
            * and BROWSE there, which also reach other applications' failed publications.
            """;
    private static final String RECEIVER_NOTE = """
            * Keep GET and BROWSE only for the queues that an application receives from.
            """;

    private record Command(String text, boolean complete) { }

    /** @param object the words of SET AUTHREC that name it */
    private record Grant(String object, String user, boolean known) { }

    private record NewQueue(String backout, boolean retriesByTime, boolean known) { }

    private final Map<String, NewQueue> created = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<Command> definitions = new LinkedHashSet<>();
    private final Set<Command> subscriptions = new LinkedHashSet<>();
    /** By input queue, whether all its ports retry by time. Any other port needs the threshold. */
    private final Map<String, Boolean> retriedByTime = new LinkedHashMap<>();
    private final Map<Grant, Set<String>> grants = new LinkedHashMap<>();
    /** By the name of each topic object: its definition, and the model queues that it gets. */
    private final Map<String, Command> topics = new LinkedHashMap<>();
    private final Map<String, Set<String>> models = new LinkedHashMap<>();

    void connect(String user) {
        add(new Grant("OBJTYPE(QMGR)", user, true), "CONNECT,INQ");
    }

    /**
     * Defines the queue of a new bean. Its MAXMSGL leaves room for a dead-letter header in 4 MB.
     *
     * @param ownBackout the port's own backout queue; null if it has none
     * @param channel    only its administrator knows whom that may admit
     */
    void create(String user, String queue, String ownBackout, boolean retriesByTime, String channel) {
        String backout = ownBackout == null ? queue + ".BOQ" : ownBackout;
        boolean known = isName(queue) && isName(backout);
        created.merge(queue, new NewQueue(backout, retriesByTime, known), (first, next) ->
                new NewQueue(first.backout(), first.retriesByTime() && retriesByTime, first.known()));
        newQueue(user, backout, known);
        if (!channel.isEmpty()) {
            definitions.add(new Command("DEFINE CHANNEL(" + quoted(channel) + ") CHLTYPE(SVRCONN) HBINT(30) "
                    + "SSLCIPH(<CipherSpec>) MCAUSER(<user>)", false));
        }
    }

    /** The queue keeps its BOQNAME, which only its queue manager knows. */
    void read(String user, String queue, boolean retriesByTime) {
        boolean known = isName(queue);
        retriedByTime.merge(queue, retriesByTime, Boolean::logicalAnd);
        grant(user, QUEUE, queue, CONSUMER_AND_CONSOLE, known);
        newQueue(user, known ? TrashName.of(queue) : queue + ".TRASH", known);
        grant(user, QUEUE, "<BOQNAME of " + queue + ">", CONSUMER_AND_CONSOLE, false);
        grant(user, QUEUE, "<DEADQ>", PUT_ONLY, false);
    }

    /**
     * A subscription's queue is a copy of its model. Without the profile, that has the queue manager's usual threshold.
     * With it, only a durable subscriber retries by time.
     */
    void subscribe(String port, String user, TopicObject topic, boolean durable, boolean production,
                   boolean retriesByTime) {
        boolean known = topic.isKnown();
        String backout = topic.name() + ".BOQ";
        define(backout, known);
        grant(user, QUEUE, backout, PUT_ONLY, known);
        grant(user, QUEUE, backout, "GET,BROWSE", false);
        notes.add(TOPIC_BACKOUT_NOTE);
        newQueue(user, TrashName.of(backout), known);
        String model = topic.name() + (durable ? ".DURABLE" : ".NDURABLE");
        String threshold = retriesByTime ? " BOTHRESH(0)" : " BOTHRESH(3)";
        definitions.add(new Command("DEFINE QMODEL(" + quoted(model) + ") LIKE('SYSTEM." + (durable ? "" : "N")
                + "DURABLE.MODEL.QUEUE') MAXDEPTH(999999999) BOQNAME(" + quoted(backout) + ")"
                + (production ? threshold : ""), known));
        models.computeIfAbsent(topic.name(), any -> new LinkedHashSet<>())
                .add((durable ? " MDURMDL(" : " MNDURMDL(") + quoted(model) + ")");
        topic(user, topic, durable ? "SUB,RESUME" : "SUB", true);
        if (durable) { // a generic profile would cover the subscriptions of every application
            grant(user, QUEUE, "<DEST of the subscription of port " + port + ">", CONSUMER_AND_CONSOLE, false);
        }
        grant(user, QUEUE, "<DEADQ>", PUT_ONLY, false);
    }

    /** Creates a durable subscription before its port does, so that its queue can be granted with the others. */
    void subscription(String name, SubscriptionTerms terms) {
        subscriptions.add(new Command("DEFINE SUB(" + quoted(name) + ") TOPICSTR(" + quoted(terms.topic())
                + ") WSCHEMA(" + terms.wildcardFormat() + ") DESTCLAS(MANAGED)"
                + (terms.selector().isEmpty() ? "" : " SELECTOR(" + quoted(terms.selector()) + ")"), false));
        subscriptions.add(new Command("DISPLAY SUB(" + quoted(name) + ") DEST", false));
        notes.add(DURABLE_NOTE);
    }

    void sharedSubscription() {
        notes.add(SHARED_NOTE);
    }

    /**
     * The code does not say from which of its queues an application receives, and the others are somebody else's.
     *
     * @param here whether the queue is known to be on this queue manager
     */
    void useQueue(String user, String queue, boolean receives, boolean here) {
        grant(user, QUEUE, queue, "INQ,PUT", here && isName(queue));
        if (receives) {
            grant(user, QUEUE, queue, "GET,BROWSE", false);
            notes.add(RECEIVER_NOTE);
        }
    }

    /** @param here whether the topic is known to be used on this queue manager */
    void useTopic(String user, TopicObject topic, boolean receives, boolean here) {
        topic(user, topic, receives ? "PUB,SUB,RESUME" : "PUB", here);
    }

    private void topic(String user, TopicObject topic, String authorities, boolean here) {
        Command definition = new Command("DEFINE TOPIC(" + quoted(topic.name()) + ") TOPICSTR("
                + quoted(topic.topicString()) + ")", here && topic.isKnown());
        topics.merge(topic.name(), definition, (earlier, next) -> earlier.complete() ? earlier : next);
        grant(user, TOPIC, topic.name(), authorities, definition.complete());
    }

    private void newQueue(String user, String queue, boolean known) {
        define(queue, known);
        grant(user, QUEUE, queue, CONSUMER_AND_CONSOLE, known);
    }

    private void define(String queue, boolean known) {
        definitions.add(new Command("DEFINE QLOCAL(" + quoted(queue) + ") MAXDEPTH(100000)", known));
    }

    private void grant(String user, String type, String profile, String authorities, boolean known) {
        add(new Grant("PROFILE(" + quoted(profile) + ") OBJTYPE(" + type + ")", user, known), authorities);
    }

    private void add(Grant grant, String authorities) {
        grants.computeIfAbsent(grant, any -> new LinkedHashSet<>()).addAll(List.of(authorities.split(",")));
    }

    String text() {
        List<Command> all = new ArrayList<>(definitions);
        created.forEach((name, queue) -> all.add(new Command("DEFINE QLOCAL(" + quoted(name) + ") BOTHRESH("
                + (queue.retriesByTime() ? 0 : 3) + ") BOQNAME(" + quoted(queue.backout())
                + ") DEFPSIST(YES) MAXMSGL(4194132) MAXDEPTH(100000)", queue.known())));
        topics.forEach((name, topic) -> all.add(new Command(
                topic.text() + String.join("", models.getOrDefault(name, Set.of())), topic.complete())));
        all.addAll(subscriptions);
        grants.forEach((grant, authorities) -> all.add(new Command("SET AUTHREC " + grant.object() + " PRINCIPAL("
                + quoted(grant.user().isEmpty() ? "<user>" : grant.user()) + ") AUTHADD("
                + String.join(",", authorities) + ")", grant.known() && isUser(grant.user()))));
        retriedByTime.forEach((queue, byTime) -> {
            if (byTime) {
                all.add(new Command("ALTER QLOCAL(" + quoted(queue) + ") BOTHRESH(0)", isName(queue)));
            }
            all.add(new Command("DISPLAY QUEUE(" + quoted(queue) + ") BOTHRESH BOQNAME", isName(queue)));
        });
        if (!retriedByTime.isEmpty() || !models.isEmpty()) {
            all.add(new Command("DISPLAY QMGR DEADQ", true));
        }
        String open = lines(all, false);
        return lines(all, true) + (open.isEmpty() ? "" : """
                * Each of these lacks a name or a fact that only the MQ administrator knows.
                * Complete those that apply here, remove their stars, and run them too.
                """ + String.join("", notes) + open);
    }

    private static String lines(List<Command> commands, boolean complete) {
        return commands.stream().filter(command -> command.complete() == complete)
                .map(command -> (complete ? "" : "* ") + Quoting.line(command.text()) + "\n")
                .collect(Collectors.joining());
    }

    private static boolean isName(String name) {
        return name.matches("[\\w./%]{1,48}");
    }

    private static boolean isUser(String user) {
        return !user.isEmpty() && !user.contains("${") && Quoting.line(user).equals(user);
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
