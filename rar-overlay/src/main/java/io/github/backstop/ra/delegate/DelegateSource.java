// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.platform.ActiveMqInternals;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.DeliveryLedger;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.OutageRules;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.ra.built.BuiltDelegate;
import io.github.backstop.ra.built.ProviderView;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.config.DelegateSettings;
import io.github.backstop.ra.config.JndiLookup;
import io.github.backstop.ra.delegate.ibm.AdapterTarget;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.requeue.jms.AnsweredSend;
import io.github.backstop.requeue.jms.LimitedFactory;
import io.github.backstop.runtime.Activation;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ResourceAdapter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;

/** What a port asks of a wrapped adapter: its activation specification, filled from ours. */
public final class DelegateSource {
    // under these names the Jakarta Messaging specification wants them (or every provider has them)
    private static final List<PropertyDefinition<?>> SHARED = List.of(AdapterProperties.DESTINATION,
            AdapterProperties.DESTINATION_TYPE, AdapterProperties.SUBSCRIPTION_DURABILITY,
            AdapterProperties.SUBSCRIPTION_NAME, AdapterProperties.MESSAGE_SELECTOR,
            AdapterProperties.ACKNOWLEDGE_MODE, AdapterProperties.USER_NAME, AdapterProperties.PASSWORD,
            AdapterProperties.CLIENT_ID);
    /** Failing messages whose count the port keeps. */
    private static final int REMEMBERED = 10_000;
    private static final String LOOKUP = "destinationLookup";
    private static final String RA_MANAGED = "useRAManagedTransaction";
    private static final String USE_JNDI = "useJNDI";
    private static final String SOURCE = AdapterProperties.DELEGATE_ACTIVATION_PROPERTIES.name();

    private final ActivationConfig config;
    private final DelegateSettings settings;
    private final Provider provider;
    private final BuiltDelegate built;

    /** @param config of an activation specification that wraps an adapter */
    public DelegateSource(ActivationConfig config) {
        this(config, null);
    }

    /** @param built the adapter and its specification, where the server has made them; null: the port makes them */
    public DelegateSource(ActivationConfig config, BuiltDelegate built) {
        this.config = config;
        this.built = built;
        settings = config.delegate().orElseThrow();
        provider = Provider.of(settings.adapter().adapterClass());
    }

    public DelegateSettings settings() {
        return settings;
    }

    Provider provider() {
        return provider;
    }

    /** For the port: providers count, but forget, or count what no bean has seen. */
    public DeliveryLedger ledger() {
        return provider.countsExactly() ? new DeliveryLedger(REMEMBERED) : DeliveryLedger.ofOwnCountOnly(REMEMBERED);
    }

    /** Warns of, or refuses, provider settings that defeat the port's. */
    void check(String port, ActivationSpec spec, PortSettings portSettings) {
        if (acknowledgesFailures() && Boolean.parseBoolean(new BeanProperties(spec, SOURCE).get(RA_MANAGED))) {
            throw new InvalidPropertyException(RA_MANAGED, "true",
                    "false, or ActiveMQ's adapter acknowledges a message on which the bean fails");
        }
        String sessions = String.valueOf(portSettings.maximumSessions());
        if (provider.sessions().isEmpty()) {
            DelegateMessage.SESSIONS_NOT_PASSED.log(port, sessions, settings.adapter().adapterClass());
        }
        for (String name : provider.sessions()) {
            String own = settings.activationProperties().getOrDefault(name, sessions);
            if (!own.equals(sessions)) {
                DelegateMessage.SESSIONS_OVERRIDDEN.log(port, sessions, name, own);
            }
        }
    }

    /** Tells the port if its subscription ends with its consumer. */
    void checkDurability(ActivationSpec spec, Activation activation) {
        if (isOnTopic(spec) && !isDurable(spec)) {
            activation.learnAndCheck(new NonDurable());
        }
    }

    private record NonDurable() implements Fact {
        @Override
        public void check(PortSettings settings, DestinationFacts known) {
            if (PortMode.requested(settings).pauses()) {
                throw OutageRules.refusedPause(settings, OutageRules.NON_DURABLE);
            }
        }
    }

    /** Tells the port of the provider's limit on deliveries. It may log in to ask for that. */
    void checkLimit(String port, ActivationSpec spec, Activation activation) {
        PortSettings portSettings = activation.settings();
        Optional<ProviderLimit> limit = provider == Provider.IBM ? ibmLimit(port, spec, portSettings) : limit(spec);
        limit.ifPresent(known -> {
            activation.learnAndCheck(known);
            known.warn(port, portSettings).forEach(activation::warned);
        });
    }

    /** Without a threshold on the port, BOTHRESH is the intended mover and there is nothing to compare. */
    private Optional<ProviderLimit> ibmLimit(String port, ActivationSpec spec, PortSettings portSettings) {
        if (!(JmsRequeue.isWanted(portSettings) || PortMode.requested(portSettings).pauses()) || isOnTopic()) {
            return Optional.empty();
        }
        try {
            return ContextLoader.callAsAdapter(() -> IbmLimit.of(spec, queue()));
        } catch (Exception | LinkageError e) { // names no class of IBM's: other providers' RARs have none
            DelegateMessage.THRESHOLD_UNKNOWN.log(port, destination(), e);
            return Optional.empty();
        }
    }

    /** Reads from IBM's activation specification how the port can connect as well. */
    AdapterTarget ibmTarget(DelegateAdapters adapters, PortSettings port) throws Exception {
        ActivationSpec spec = activationSpec(adapter(adapters), port);
        IbmSpec ibm = new IbmSpec(spec);
        if (isOnTopic(spec)) {
            throw new NoOwnConnectionException("only IBM's client knows the queue behind a subscription");
        } else if (ibm.removesUnwantedMessages()) {
            throw new NoOwnConnectionException("with messageRetention=false, the adapter cannot be asked for one "
                    + "message without a risk to the others");
        }
        return new AdapterTarget(ibm.connection(), queue(), ibm.selector(),
                RequeueFactory.findIfThereIsOne(settings).isPresent());
    }

    /** Whether IBM's adapter activates an endpoint without a connection, and connects later. */
    boolean retriesAtStartUp(DelegateAdapters adapters) throws Exception {
        return new BeanProperties(built == null ? adapter(adapters) : built.adapter(), "").get("startupRetryCount")
                .matches("0*[1-9]\\d*");
    }

    /** How often the provider delivers a message; its broker may be asked. Empty if without end. */
    Optional<ProviderLimit> limit(ActivationSpec spec) {
        if (provider != Provider.ARTEMIS) {
            return ProviderLimit.of(provider, spec);
        }
        LimitedFactory factory = RequeueFactory.findIfThereIsOne(settings).orElse(null);
        Class<?> client = factory == null ? DelegateSource.class : factory.type();
        return ContextLoader.callAs(client, () -> ArtemisLimit.of(factory, destination()));
    }

    /** Whether the provider is known to deliver a message again after a bean without transaction has thrown. */
    boolean comesAgainWithoutTransaction() {
        return provider.comesAgainWithoutTransaction();
    }

    /** Whether the provider acknowledges a failed delivery, unless its XAResource is in a branch. */
    boolean acknowledgesFailures() {
        return provider == Provider.ACTIVEMQ;
    }

    /** Returns what a refused activation may depend on. It includes secrets. */
    List<Object> login(ActivationSpec spec) {
        BeanProperties properties = new BeanProperties(spec, SOURCE);
        // only IBM's error codes tell a refused login from a missing authority on one queue
        return List.of(settings.adapter(), provider == Provider.IBM ? "" : destination(),
                properties.get(AdapterProperties.CONNECTION_FACTORY_LOOKUP.name()),
                StreamSupport.stream(ConnectionProperties.TABLE.spliterator(), false)
                        .map(property -> properties.get(property.name())).toList());
    }

    /** Returns the lock to hold while the adapter activates an endpoint. */
    Object activationLock(DelegateAdapters adapters, ResourceAdapter adapter) {
        if (provider.activatesConcurrently()) {
            return this;
        }
        Optional<Object> providersLock = provider == Provider.ACTIVEMQ
                ? ActiveMqInternals.activationLock(built == null ? adapter : built.adapter()) : Optional.empty();
        return providersLock.orElseGet(() -> adapters.lockOf(adapter));
    }

    /** Whether the provider's sessions show that they are in the server's transaction. OpenMQ's do not. */
    boolean showsEnlistment() {
        return provider == Provider.ACTIVEMQ || provider == Provider.ARTEMIS;
    }

    /** IBM's JMS browser moves a message that it meets at BOTHRESH, also the one that has stopped the port. */
    boolean movesWhileBrowsing() {
        return provider == Provider.IBM;
    }

    /** How the provider's factory must be used. */
    AnsweredSend sending() {
        return provider.sending();
    }

    /** What a specification of the provider's names as its destination; blank if it does so in a way of its own. */
    public static String destination(ActivationSpec spec) {
        BeanProperties properties = new BeanProperties(spec, SOURCE);
        return properties.find(LOOKUP).or(() -> properties.find(AdapterProperties.DESTINATION.name())).orElse("");
    }

    /** The maxPoolDepth that a bean of IBM's adapter has set; it stands in for a missing maximumSessions. */
    public static Optional<String> maxPoolDepth(ActivationSpec spec) {
        BeanProperties properties = new BeanProperties(spec, SOURCE);
        String name = AdapterProperties.MAX_POOL_DEPTH.name();
        return properties.find(name).filter(value -> !value.equals(properties.defaults().get(name)));
    }

    /** For the log and the console; blank if the adapter finds its destination by means of its own. */
    public String destination() {
        Map<String, String> own = settings.activationProperties();
        return own.getOrDefault("destination", own.getOrDefault(LOOKUP, config.destination()));
    }

    /** @throws JMSException if what the provider's administered object is named by cannot be told */
    String queue() throws JMSException {
        return !isLookedUp() ? destination()
                : JndiLookup.find(AdapterProperties.DELEGATE_ACTIVATION_PROPERTIES, destination(),
                        "a queue of the wrapped adapter's provider", Queue.class).getQueueName();
    }

    /** Returns the topic as the provider names it. Empty if that takes a lookup that only the adapter can make. */
    Optional<String> topic() {
        try {
            return Optional.of(!isLookedUp() ? destination()
                    : JndiLookup.find(AdapterProperties.DELEGATE_ACTIVATION_PROPERTIES, destination(),
                            "a topic of the wrapped adapter's provider", Topic.class).getTopicName());
        } catch (InvalidPropertyException | JMSException unknown) {
            return Optional.empty();
        }
    }

    private boolean isLookedUp() {
        if (built == null) {
            Map<String, String> own = settings.activationProperties();
            return (own.containsKey(LOOKUP) && !own.containsKey("destination"))
                    || Boolean.parseBoolean(own.get(USE_JNDI));
        }
        BeanProperties own = new BeanProperties(built.spec(), SOURCE);
        // some providers answer getDestinationLookup with their destination, looked up or not
        return own.find(LOOKUP).filter(name -> !name.equals(own.get("destination"))).isPresent()
                || Boolean.parseBoolean(provider.defaults().getOrDefault(USE_JNDI, own.get(USE_JNDI)));
    }

    /** Names what holds the port's messages. Empty for a subscription whose name may not be unique in the broker. */
    Optional<String> queueOrSubscription(ActivationSpec spec) {
        BeanProperties properties = new BeanProperties(spec, SOURCE);
        if (!isOnTopic(spec)) {
            return Optional.of(destination());
        }
        return clientId(spec).filter(client -> isDurable(spec))
                .flatMap(client -> properties.find(AdapterProperties.SUBSCRIPTION_NAME.name())
                        .map(name -> client + "/" + name));
    }

    static Optional<String> clientId(ActivationSpec spec) {
        BeanProperties properties = new BeanProperties(spec, SOURCE);
        return properties.find("clientId").or(() -> properties.find("clientID"));
    }

    boolean isOnTopic(ActivationSpec spec) {
        return isOnTopic()
                || new BeanProperties(spec, SOURCE).get(AdapterProperties.DESTINATION_TYPE.name()).endsWith("Topic");
    }

    static boolean isDurable(ActivationSpec spec) {
        return new BeanProperties(spec, SOURCE).get(AdapterProperties.SUBSCRIPTION_DURABILITY.name())
                .equalsIgnoreCase("Durable");
    }

    boolean isOnTopic() {
        String type = AdapterProperties.DESTINATION_TYPE.name();
        return (built != null ? new BeanProperties(built.spec(), SOURCE).get(type)
                : settings.activationProperties().getOrDefault(type, config.given(AdapterProperties.DESTINATION_TYPE)
                        .orElse(""))).endsWith("Topic");
    }

    /** The adapter, started. */
    ResourceAdapter adapter(DelegateAdapters adapters) throws Exception {
        return built == null ? adapters.get(settings.adapter()) : new ProviderView(built.adapter());
    }

    /**
     * The activation specification to activate with: a fresh one, unless the server has made it.
     *
     * @throws InvalidPropertyException for a class or a property that cannot be used
     */
    ActivationSpec activationSpec(ResourceAdapter adapter, PortSettings port) throws Exception {
        if (built != null) {
            return builtSpec(port);
        }
        String name = settings.activationSpecClass().isBlank() ? provider.activationSpecClass()
                : settings.activationSpecClass();
        if (name.isBlank()) {
            throw new InvalidPropertyException(AdapterProperties.DELEGATE_ACTIVATION_SPEC_CLASS.name(), "",
                    "a class name, as it is not known for " + settings.adapter().adapterClass());
        }
        ActivationSpec spec = new DelegateClasses(settings.adapter().lookup())
                .make(AdapterProperties.DELEGATE_ACTIVATION_SPEC_CLASS.name(), name, ActivationSpec.class);
        spec.setResourceAdapter(adapter);
        BeanProperties properties = new BeanProperties(spec, SOURCE);
        values(port, properties).forEach(properties::set);
        closeWindow(adapter, properties);
        validate(spec);
        return spec;
    }

    /** What its provider needs, unless somebody has said otherwise, which a value other than the class's own shows. */
    private ActivationSpec builtSpec(PortSettings port) throws Exception {
        BeanProperties properties = new BeanProperties(built.spec(), SOURCE);
        BeanProperties untouched = properties.defaults();
        provider.defaults().forEach((name, value) -> {
            if (properties.get(name).equals(untouched.get(name))) {
                properties.set(name, value);
            }
        });
        provider.sessions().forEach(name -> properties.set(name, String.valueOf(port.maximumSessions())));
        closeWindow(built.adapter(), properties);
        validate(built.spec());
        return built.spec();
    }

    /** The specification's value would hide one that the user has given to the adapter. */
    private void closeWindow(ResourceAdapter adapter, BeanProperties spec) {
        Optional<String> window = provider.window();
        if (window.isPresent() && spec.find(window.get()).isEmpty()
                && new BeanProperties(adapter, SOURCE).find(window.get()).isEmpty()) {
            spec.set(window.get(), "0");
        }
    }

    private Map<String, String> values(PortSettings port, BeanProperties properties) {
        Map<String, String> values = new LinkedHashMap<>(provider.defaults());
        if (provider == Provider.IBM) {
            values.putAll(ConnectionPassThrough.values(config, properties));
        }
        for (PropertyDefinition<?> property : SHARED) {
            config.given(property).filter(value -> properties.has(property.name()))
                    .ifPresent(value -> values.put(property.name(), value));
        }
        config.given(AdapterProperties.SHARED_SUBSCRIPTION)
                .ifPresent(value -> share(values, Boolean.parseBoolean(value), properties));
        if (!config.destination().isBlank()) {
            values.put(AdapterProperties.DESTINATION.name(), config.destination());
        }
        provider.sessions().forEach(name -> values.put(name, String.valueOf(port.maximumSessions())));
        values.putAll(settings.activationProperties());
        return values;
    }

    /** Each subscriber would get what it does not expect if nobody said that it cannot be done. */
    private void share(Map<String, String> values, boolean shared, BeanProperties properties) {
        String name = provider.sharedSubscription();
        if (properties.has(name)) {
            values.put(name, String.valueOf(shared));
        } else if (shared) {
            throw new InvalidPropertyException(AdapterProperties.SHARED_SUBSCRIPTION.name(), "true", "false, as "
                    + settings.adapter().adapterClass() + " has no property " + name);
        }
    }

    private void validate(ActivationSpec spec) {
        try {
            spec.validate();
        } catch (UnsupportedOperationException e) {
            // it may: Connectors 2.1, 5.3.3
        } catch (jakarta.resource.spi.InvalidPropertyException e) {
            throw InvalidPropertyException.because(SOURCE, String.join(", ", names()),
                    Sentence.ofException(e.getMessage(), e)
                            .between("refused by " + spec.getClass().getName() + ": ", ""));
        }
    }

    private Set<String> names() {
        return settings.activationProperties().keySet();
    }
}
