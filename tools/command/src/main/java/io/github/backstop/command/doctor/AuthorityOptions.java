// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Grantee;
import io.github.backstop.connector.authority.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that say which features doctor checks, on which objects, and who receives its grants. */
final class AuthorityOptions {
    private static final Set<Feature> ALWAYS = Set.of(Feature.DELIVERY, Feature.POISON);
    private static final Set<Feature> BY_DEFAULT = Set.of(Feature.MONITORING, Feature.ACTIONS,
            Feature.OUTAGE_DETECTION);

    @Option(names = "--features", split = ",", paramLabel = "NAME", completionCandidates = FeatureNames.class,
            description = "The features whose authorities the user must have, beside delivery and poison: "
                    + "${COMPLETION-CANDIDATES}. Default: a warning for monitoring, actions and outage-detection.")
    private List<String> named = new ArrayList<>();

    @Option(names = "--send-to", paramLabel = "QUEUE", description = "A queue that the application sends to.")
    private List<String> destinations = new ArrayList<>();

    @Option(names = "--publish-to", paramLabel = "TOPIC", description = "A topic object that it publishes to.")
    private List<String> destinationTopics = new ArrayList<>();

    @Option(names = "--topic", paramLabel = "TOPIC", description = "A topic object that a port subscribes to.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--stop-topic", paramLabel = "TOPIC",
            description = "The topic object above the stop topics of ports with stopScope=CLUSTER.")
    private List<String> stopTopics = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", description = "Print grants for this group, not for the user.")
    private String group;

    /** For the help text and for completion. */
    static final class FeatureNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Feature.values()).map(Feature::id).iterator();
        }
    }

    void validate(boolean hasInputQueue) {
        if (group != null && group.isBlank()) {
            throw new IllegalArgumentException("--group must not be empty");
        }
        Set<Resource> given = EnumSet.of(Resource.QUEUE_MANAGER, Resource.DEAD_LETTER);
        given.addAll(objects().keySet());
        if (hasInputQueue) {
            given.add(Resource.INPUT);
        }
        for (Feature feature : required()) {
            if (feature.needs().stream().noneMatch(need -> given.contains(need.resource()))) {
                throw new IllegalArgumentException("--features " + feature.id() + " has nothing to check: name the "
                        + feature.needs().get(0).resource().label());
            }
        }
    }

    /** Returns the features for which a missing authority is an error. */
    Set<Feature> required() {
        Set<Feature> features = EnumSet.copyOf(ALWAYS);
        named.forEach(name -> features.add(feature(name)));
        objects().keySet().forEach(resource -> features.add(switch (resource) {
            case TOPIC -> Feature.SUBSCRIPTION;
            case STOP_TOPIC -> Feature.CLUSTER_STOP;
            default -> Feature.SENDING;
        }));
        return features;
    }

    Set<Feature> checked() {
        Set<Feature> features = required();
        if (named.isEmpty()) {
            features.addAll(BY_DEFAULT);
        }
        return features;
    }

    /** Returns the objects that the options name. */
    Map<Resource, List<String>> objects() {
        Map<Resource, List<String>> objects = new EnumMap<>(Map.of(Resource.DESTINATION, destinations,
                Resource.DESTINATION_TOPIC, destinationTopics, Resource.TOPIC, topics,
                Resource.STOP_TOPIC, stopTopics));
        objects.values().removeIf(List::isEmpty);
        return objects;
    }

    Grantee grantee(String user) {
        return group != null ? Grantee.group(group) : Grantee.user(user.isBlank() ? "<MCAUSER of the channel>" : user);
    }

    private static Feature feature(String name) {
        return Arrays.stream(Feature.values()).filter(feature -> feature.id().equals(name)).findFirst().orElseThrow(
                () -> new IllegalArgumentException("unknown feature " + name + ". Choose from "
                        + String.join(", ", new FeatureNames())));
    }
}
