// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.ra.BackstopActivationSpec;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A source and settings of the mode, on which the adapter, the starter and the tools must agree. */
public record GeneratedPort(Source source, boolean nonAsf, Map<String, String> settings) {

    private static final List<String> SETTINGS = List.of("profile=production", "profile=production", "retryFor=60",
            "retryFor=60", "retryFor=0", "keepOrder=true", "keepOrder=false", "outageDetection=true",
            "outageDetection=false", "outagePause=9", "outagePause=120", "maximumSessions=3", "maximumSessions=3",
            "engine=IBM", "engine=BACKSTOP", "backoutThreshold=3", "backoutRequeueQueue=BOQ", "redeliveryDelay=500",
            "messageRetention=false", "poisonExceptions=java.lang.Error", "stopBeforeDelivery=true");

    public enum Source { QUEUE, NON_DURABLE, SHARED_NON_DURABLE, DURABLE, SHARED_DURABLE, WRAPPED }

    /** Returns the same endless sequence each time. */
    public static Stream<GeneratedPort> all() {
        Random random = new Random(1);
        return Stream.generate(() -> {
            Source source = Source.values()[random.nextInt(Source.values().length)];
            Map<String, String> settings = new TreeMap<>();
            random.ints(random.nextInt(5), 0, SETTINGS.size()).mapToObj(index -> SETTINGS.get(index).split("=", 2))
                    .forEach(pair -> settings.put(pair[0], pair[1]));
            return new GeneratedPort(source, source != Source.WRAPPED && random.nextBoolean(), settings);
        });
    }

    public boolean isTopic() {
        return source != Source.QUEUE && source != Source.WRAPPED;
    }

    public boolean isDurable() {
        return source == Source.DURABLE || source == Source.SHARED_DURABLE;
    }

    public boolean isShared() {
        return source == Source.SHARED_NON_DURABLE || source == Source.SHARED_DURABLE;
    }

    public Map<String, String> activation() {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(Map.of("destination", "IN", "nonASFTimeout", nonAsf ? "500" : "0",
                "destinationType", isTopic() ? "jakarta.jms.Topic" : "jakarta.jms.Queue"));
        all.putAll(switch (source) {
            case QUEUE, NON_DURABLE -> Map.of();
            case SHARED_NON_DURABLE -> Map.of("subscriptionName", "news", "sharedSubscription", "true");
            case DURABLE -> Map.of("subscriptionName", "news", "subscriptionDurability", "Durable", "clientId", "shop");
            case SHARED_DURABLE -> Map.of("subscriptionName", "news", "subscriptionDurability", "Durable");
            case WRAPPED -> Map.of("delegateClass", "other.Adapter");
        });
        return all;
    }

    public String adaptersVerdict() {
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.giveAll(activation());
        return verdict(() -> ActivationConfig.of(spec, null).portSettings(Map.of()).asMap());
    }

    /** Returns the refusal, or the settings that make up the mode. */
    public static String verdict(Supplier<Map<String, String>> inForce) {
        try {
            return "starts with " + Stream.of("retryFor", "keepOrder", "outageDetection", "maximumSessions")
                    .map(inForce.get()::get).toList();
        } catch (InvalidPropertyException refusal) {
            return refusal.getMessage();
        }
    }
}
