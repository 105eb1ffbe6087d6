// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import io.github.backstop.description.application.ClassFile;
import io.github.backstop.description.application.FileText;
import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.LibertyLocations;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.ProductionProfile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Edits Liberty's files. Besides the names of IBM's adapter, it writes only what keeps the beans as they were. */
public final class LibertyEditor implements ConfigEditor {
    private static final String PROPERTIES = "properties.backstop";
    private static final String IBM_SESSIONS = "10";
    private static final String DEPTH = "maxPoolDepth";
    private static final String CONCURRENCY = "maxConcurrency";
    private static final String LIMIT = "maxEndpoints";
    private static final String PROVIDERS = "classProviderRef";

    /**
     * A file of the configuration.
     *
     * @param conditional whether a variable decides if the server reads it
     */
    public record ConfigFile(Path path, Supplier<byte[]> bytes, boolean conditional) { }

    /** An element at the top of a file. */
    private record Located(ConfigFile file, EditableElement element) { }

    private final Path main;
    private final List<ConfigFile> files;
    private final Set<String> adapters;

    /** @param adapters the ids that IBM's adapter has */
    public LibertyEditor(Path main, List<ConfigFile> files, Set<String> adapters) {
        this.main = main;
        this.files = files;
        this.adapters = adapters;
    }

    /** Returns the id of a {@code resourceAdapter}. By default it is the name of its file. */
    public static String adapterId(String id, String location) {
        return id.isEmpty() ? location.replaceAll(".*[/\\\\]|\\.rar$", "") : id;
    }

    /** Returns the id of the adapter that a {@code properties} element belongs to, among the given ones. */
    public static Optional<String> adapterOf(String element, Set<String> ids) {
        return ids.stream().filter(id -> (element + ".").toLowerCase(Locale.ROOT)
                .startsWith("properties." + id.toLowerCase(Locale.ROOT) + ".")).findFirst();
    }

    @Override
    public Edits edit(EditPlan plan) {
        return new Run(plan).edit();
    }

    private final class Run {
        private final EditPlan plan;
        private final Namespace namespace;
        private final boolean production;
        private final String location;
        private final List<Origin.Note> notes = new ArrayList<>();
        private final List<Located> adapterElements = new ArrayList<>();
        private final Map<String, List<Located>> specifications = new LinkedHashMap<>();
        private final List<Located> applications = new ArrayList<>();
        /** The providers that each class loader is to have. */
        private final Map<EditableElement, String> providers = new LinkedHashMap<>();
        /** Whether resources belong to IBM's feature, which needs no element for its adapter. */
        private boolean usesFeature;

        Run(EditPlan plan) {
            this.plan = plan;
            namespace = plan.namespace();
            production = plan.production();
            location = "${server.config.dir}/" + namespace.adapter();
        }

        Edits edit() {
            Map<Path, TextEdit> edits = new LinkedHashMap<>();
            Map<Path, EditableElement> roots = new HashMap<>();
            for (ConfigFile file : files) {
                byte[] bytes = file.bytes().get();
                edits.put(file.path(), new TextEdit(bytes, FileText.xmlCharset(bytes)));
                roots.put(file.path(), EditableElement.parse(edits.get(file.path())));
                roots.get(file.path()).children.forEach(element -> element(new Located(file, element)));
            }
            adapter(roots.get(main));
            LibertyTransactions.recoverAtStart(roots.get(main), roots.values());
            specifications.forEach(this::specification);
            plan.applications().stream().filter(EditPlan.GivenApplication::needsMqClient).forEach(this::showClient);
            providers.forEach((loader, ids) -> loader.changeSetting(PROVIDERS, ids));
            Map<Path, byte[]> changed = new HashMap<>();
            edits.forEach((path, edit) -> edit.result().ifPresent(bytes -> changed.put(path, bytes)));
            return Edits.of(main.getParent(), changed, "put " + namespace.adapter() + " into the server's directory, "
                    + "and keep your applications as they are", notes);
        }

        private void element(Located at) {
            EditableElement element = at.element();
            if (element.name.equals("variable") && element.get("name").matches("wmq\\w+Client\\.rar\\.location")) {
                element.replace();
            } else if (element.name.matches("wmq(Jms|Messaging)Client") || (element.name.equals("resourceAdapter")
                    && adapters.contains(adapterId(element.get("id"), element.get("location"))))) {
                adapterElements.add(at);
            } else if (element.name.equals("featureManager")) {
                element.children("feature").forEach(feature -> feature(at, feature));
            } else if (LibertyLocations.isApplication(element.name)) {
                applications.add(at);
            } else if (element.name.equals("jmsActivationSpec")) {
                specifications.computeIfAbsent(element.get("id"), id -> new ArrayList<>()).add(at);
            } else if (properties(at).findAny().isPresent() && !element.name.startsWith("jms")) {
                note(at, "uses IBM's adapter in the element " + element.name + ". Backstop does not work in that "
                        + "element. Replace it by a jmsActivationSpec, jmsConnectionFactory, jmsQueue or jmsTopic");
            }
            properties(at).forEach(properties -> convert(at, properties));
            Stream.concat(Stream.of(element), element.descendants()).filter(one -> !one.setting(PROVIDERS).isEmpty())
                    .forEach(loader -> providers.put(loader, Pattern.compile("[^,\\s]+")
                            .matcher(loader.setting(PROVIDERS))
                            .replaceAll(id -> adapters.contains(id.group()) ? "backstop" : "$0")));
        }

        /** Without IBM's classes, the application would fail on every message. */
        private void showClient(EditPlan.GivenApplication application) {
            String file = application.fileName();
            boolean alone = applications.size() == 1 && plan.applications().size() == 1;
            List<Located> own = applications.stream().filter(at -> at.element().get("classloaderRef").isEmpty()
                    && LibertyLocations.isLocationOf(at.element().get("location"), file, alone)).toList();
            if (own.isEmpty()) {
                notes.add(new Origin.Note(main.getFileName(), 1, ClassFile.oneLine("must show IBM MQ's classes to "
                        + file + ", or its messages fail. Declare it in an application element whose classloader has "
                        + PROVIDERS + "=\"backstop\"")));
            }
            for (Located at : own) {
                at.element().children("classloader").findFirst().ifPresentOrElse(loader -> addProvider(at, loader),
                        () -> at.element().addChild("<classloader " + PROVIDERS + "=\"backstop\"/>"));
            }
        }

        private void addProvider(Located at, EditableElement loader) {
            if (List.of(providers.getOrDefault(loader, "").split("[,\\s]+", -1)).contains("backstop")) {
                return;
            }
            providers.merge(loader, "backstop", (others, ours) -> others + "," + ours);
            String visibility = loader.setting("apiTypeVisibility");
            if (!visibility.isEmpty()) {
                note(at, "takes IBM MQ's classes from the adapter, which must see the same APIs. Give the "
                        + "resourceAdapter <classloader apiTypeVisibility=\"" + visibility + "\"/>");
            }
        }

        private void feature(Located at, EditableElement feature) {
            if (feature.text().matches("(?i)wmq(Jms|Messaging)Client.*")) {
                feature.replace(LibertyFeatures.ofAdapter(namespace).stream()
                        .map(name -> "<feature>" + name + "</feature>").toArray(String[]::new));
            }
            if (LibertyFeatures.isTooOld(feature.text())) {
                note(at, "has the feature " + feature.text() + ", which does not go with Backstop's "
                        + LibertyFeatures.ofAdapter(namespace) + ". Raise the server's features to that level");
            }
        }

        /** IBM's feature has the adapter's properties as its own attributes. */
        private Stream<EditableElement> properties(Located at) {
            return at.element().name.startsWith("wmq") ? Stream.of(at.element()) : at.element().children.stream()
                    .filter(child -> adapterOf(child.name, adapters).isPresent());
        }

        private void convert(Located at, EditableElement properties) {
            usesFeature |= properties.name.equalsIgnoreCase("properties.wmqJms");
            properties.rename(PROPERTIES);
            for (String name : properties.attributeNames()) {
                String value = properties.get(name);
                if (LibertyDuration.isDuration(name) && value.contains("${")) {
                    note(at, "has " + name + "=" + value + ". Backstop refuses a duration with a unit. Give that "
                            + "variable milliseconds without a unit");
                } else if (LibertyDuration.isDuration(name)) {
                    properties.set(name, LibertyDuration.millis(value));
                } else if (name.equalsIgnoreCase("subscriptionDurability") && value.endsWith("Shared")) {
                    properties.set(name, value.replace("Shared", ""));
                    properties.set("sharedSubscription", "true");
                } else if (name.equalsIgnoreCase("startupRetryCount") && !value.equals("0")) {
                    note(at, "keeps startupRetryCount, which has no effect. A port retries a failed start by "
                            + "reconnectionRetryCount");
                }
                if (production && ProductionProfile.isOverriddenBy(name)) {
                    note(at, "keeps " + name + ", which overrides the production profile. Remove it");
                }
            }
        }

        private void adapter(EditableElement root) {
            boolean wait = !production && setters(adapterElements, "reconnectionRetryInterval").isEmpty();
            String waiting = wait ? "<" + PROPERTIES + " reconnectionRetryInterval=\"300000\"/>" : "";
            String startTag = "<resourceAdapter id=\"backstop\" location=\"" + location + "\">";
            for (Located at : adapterElements) {
                if (at.element().name.equals("resourceAdapter")) {
                    at.element().set("id", "backstop");
                    at.element().set("location", location);
                }
                if (wait) {
                    properties(at).findFirst().ifPresentOrElse(own -> own.set("reconnectionRetryInterval", "300000"),
                            () -> at.element().addChild(waiting));
                }
                if (at.element().name.startsWith("wmq")) {
                    at.element().wrap(startTag, "</resourceAdapter>");
                }
            }
            if (usesFeature && adapterElements.stream().allMatch(at -> at.file().conditional())) {
                root.addChild(startTag + waiting + "</resourceAdapter>");
            }
        }

        /** Takes the elements that Liberty merges into one specification. */
        private void specification(String id, List<Located> elements) {
            List<Located> parts = elements.stream().filter(at -> properties(at).findAny().isPresent()).toList();
            if (parts.isEmpty()) {
                return; // another provider's
            }
            addDefault(parts, production ? "profile" : "maximumRetries", production ? ProductionProfile.NAME : "-1");
            List<Located> limits = elements.stream().filter(at -> !at.element().setting(LIMIT).isEmpty()).toList();
            List<Located> concurrent = setters(parts, CONCURRENCY);
            concurrent.stream().flatMap(this::properties).forEach(own -> own.removeSetting(CONCURRENCY));
            List<Located> caps = limits.isEmpty() ? concurrent : limits;
            if (!caps.isEmpty() && plan.sessions().containsKey(id) && elements.stream().allMatch(this::isFixed)) {
                plannedSessions(parts, plan.sessions().get(id), caps.get(caps.size() - 1));
                return;
            }
            if (!concurrent.isEmpty() && setters(parts, DEPTH).isEmpty()) {
                concurrent.stream().flatMap(this::properties).filter(own -> !own.setting(CONCURRENCY).isEmpty())
                        .forEach(own -> own.set(DEPTH, own.setting(CONCURRENCY)));
                noteIfConditional(parts, concurrent, DEPTH, IBM_SESSIONS);
            } else {
                addDefault(parts, DEPTH, IBM_SESSIONS);
                concurrent.forEach(this::noteConcurrency);
            }
            for (Located at : limits) {
                if (isSerial(at) && parts.contains(at)) {
                    properties(at).forEach(own -> own.set("maximumSessions", "1"));
                } else {
                    noteLimit(at);
                }
            }
        }

        /** The plan knows one environment, so its numbers hold only where no variable has a say. */
        private boolean isFixed(Located at) {
            return Stream.concat(Stream.of(at.element().setting(LIMIT)),
                            properties(at).flatMap(own -> Stream.of(DEPTH, CONCURRENCY).map(own::setting)))
                    .allMatch(value -> value.isEmpty() || (value.matches("\\d+") && !at.file().conditional()));
        }

        private boolean isSerial(Located limit) {
            return limit.element().setting(LIMIT).equals("1");
        }

        /** Prefers maxPoolDepth, because maximumSessions would override a bean that asks for fewer. */
        private void plannedSessions(List<Located> parts, List<EditPlan.Sessions> beans, Located limit) {
            Optional<String> depth = beans.stream().filter(bean -> bean.ownDepth().isEmpty())
                    .map(EditPlan.Sessions::planned).findFirst();
            String first = beans.get(0).planned();
            addDefault(parts, DEPTH, depth.orElse(first));
            depth.ifPresent(number -> setters(parts, DEPTH).stream().flatMap(this::properties)
                    .forEach(own -> own.changeSetting(DEPTH, number)));
            // A bean that was not given may ask for more than one.
            if (beans.stream().anyMatch(EditPlan.Sessions::isCapped) || (isSerial(limit) && first.equals("1"))) {
                if (beans.stream().allMatch(bean -> bean.planned().equals(first))) {
                    addDefault(parts, "maximumSessions", first);
                } else if (limit.element().setting(LIMIT).isEmpty()) {
                    noteConcurrency(limit);
                } else {
                    noteLimit(limit);
                }
            }
        }

        private void noteLimit(Located at) {
            note(at, "has maxEndpoints=" + at.element().setting(LIMIT) + ". The port takes its number of sessions from "
                    + "maxPoolDepth. Keep maxPoolDepth at or below that limit, here and in each bean");
        }

        private void noteConcurrency(Located at) {
            properties(at).forEach(own -> note(at, "had maxConcurrency=" + own.setting(CONCURRENCY) + ". The port "
                    + "takes its number of sessions from maxPoolDepth. Keep maxPoolDepth at or below that limit, here "
                    + "and in each bean"));
        }

        private void addDefault(List<Located> parts, String name, String value) {
            List<Located> setters = setters(parts, name);
            if (setters.isEmpty()) {
                parts.stream().flatMap(this::properties).forEach(own -> own.set(name, value));
            } else {
                noteIfConditional(parts, setters, name, value);
            }
        }

        private void noteIfConditional(List<Located> parts, List<Located> setters, String name, String value) {
            if (setters.size() < parts.size() && setters.stream().allMatch(at -> at.file().conditional())) {
                note(setters.get(0), "sets " + name + " only where this file is included. Elsewhere, Backstop's own "
                        + "default applies. There, set it to " + value + " as on IBM's adapter");
            }
        }

        private List<Located> setters(List<Located> parts, String name) {
            return parts.stream().filter(at -> properties(at).anyMatch(own -> !own.get(name).isEmpty()
                    || own.children(name).findAny().isPresent())).toList();
        }

        private void note(Located at, String text) {
            notes.add(new Origin.Note(main.getParent().relativize(at.file().path()), at.element().line,
                    ClassFile.oneLine(text)));
        }
    }
}
