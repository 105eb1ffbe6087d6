// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.payara.Settings.Service;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores settings and resources in a running domain. It makes a call only for what domain.xml has otherwise. */
record DomainWriter(Domain domain, DomainPlan plan) {
    /** Payara logs system properties, so each of these secrets goes into a file. */
    private static final Set<String> IN_FILES = Set.of("backstop.metrics.token", "backstop.webhook.url");

    /** A new node id would hide prepared transactions from recovery, so a domain gets one only once. */
    void giveNodeId() throws IOException, InterruptedException, RefusedException {
        DomainXml xml = domain.xml();
        if (!xml.hasNodeId()) {
            set(xml, "transaction-service.property." + Settings.NODE_ID,
                    HexFormat.of().toHexDigits(new SecureRandom().nextLong()));
        }
    }

    void store(ServerObject object) throws IOException, InterruptedException, RefusedException {
        storeSetting(object, Optional.of(Settings.value(object)));
        for (Resource resource : plan.resources(object)) {
            Optional<Resource> stored = domain.xml().resource(resource.type(), resource.name());
            Resource wanted = withoutClearText(resource, stored.map(Resource::properties).orElse(Map.of()), object);
            if (stored.isPresent()) {
                change(wanted.assignments(stored.get()));
            } else if (wanted.type() != ResourceType.ADAPTER_CONFIG || !wanted.properties().isEmpty()) {
                domain.asadmin().call(wanted.creation());
            }
        }
    }

    /** The way back from an adoption can restore a password that domain.xml had in clear text. */
    private Resource withoutClearText(Resource wanted, Map<String, String> stored, ServerObject object)
            throws IOException, InterruptedException, RefusedException {
        Map<String, String> properties = new LinkedHashMap<>(wanted.properties());
        for (String name : object.secret()) {
            String value = properties.get(name);
            if (value != null && !value.contains("${") && !value.equals(stored.get(name))) {
                String variable = ("earlier_" + wanted.name() + "_" + name).replaceAll("\\W", "_");
                plan.aliases().store(variable, value);
                properties.put(name, Aliases.reference(variable));
            }
        }
        return new Resource(wanted.type(), wanted.name(), wanted.attributes(), properties);
    }

    void remove(ServerObject object) throws IOException, InterruptedException, RefusedException {
        storeSetting(object, Optional.empty());
        List<Resource> resources = new ArrayList<>(plan.resources(object));
        Collections.reverse(resources);
        for (Resource resource : resources) {
            DomainXml xml = domain.xml();
            if (xml.resource(resource.type(), resource.name()).isPresent() && xml.namesOf(resource).isEmpty()) {
                domain.asadmin().call(resource.deletion());
            }
        }
    }

    /** Does nothing for another kind of object. */
    private void storeSetting(ServerObject setting, Optional<String> value)
            throws IOException, InterruptedException, RefusedException {
        Optional<Service> service = Service.of(setting);
        if (service.isPresent()) {
            set(domain.xml(), setting.name(), value.orElse(service.get().defaultValue));
        }
        Optional<String> option = Settings.jvmOptionName(setting);
        if (option.isPresent()) {
            storeJvmOption(option.get(), value);
        }
        Optional<String> property = Settings.systemPropertyName(setting);
        if (property.isPresent()) {
            putSystemProperty(property.get(), value);
        }
    }

    private void storeJvmOption(String name, Optional<String> value)
            throws IOException, InterruptedException, RefusedException {
        DomainXml xml = domain.xml();
        Optional<String> old = Settings.inJvmOptions(xml, name);
        if (old.isPresent()) {
            domain.asadmin().call(List.of("delete-jvm-options", "--", "-D" + name + "=" + old.get()));
        }
        if (value.isPresent()) {
            domain.asadmin().call(List.of("create-jvm-options", "--", "-D" + name + "=" + value.get()));
        }
    }

    /** Stores the value of a variable such as BACKSTOP_WEBHOOK_URL as its system property. */
    void storeServerSetting(String name, String value) throws IOException, InterruptedException, RefusedException {
        if (plan.work().objects().stream().map(Settings::systemPropertyName).anyMatch(Optional.of(name)::equals)) {
            return; // the file's system property wins over a variable, as on the other servers
        }
        Optional<String> given = Optional.of(value).filter(text -> !text.isEmpty());
        if (!IN_FILES.contains(name)) {
            putSystemProperty(name, given);
            return;
        }
        PrivateFiles.write(domain.config(name), value + "\n");
        putSystemProperty(name + "File", given.map(any -> "${com.sun.aas.instanceRoot}/config/" + name));
        putSystemProperty(name, Optional.empty());
    }

    private void putSystemProperty(String name, Optional<String> value)
            throws IOException, InterruptedException, RefusedException {
        if (!value.equals(Optional.ofNullable(domain.xml().ownSystemProperties().get(name)))) {
            domain.asadmin().call(value.map(text -> Settings.creation(name, text))
                    .orElse(Asadmin.command(List.of("delete-system-property"), name)));
        }
    }

    private void set(DomainXml xml, String path, String value)
            throws IOException, InterruptedException, RefusedException {
        change(List.of("configs.config." + xml.configName() + "." + path + "=" + value));
    }

    private void change(List<String> assignments) throws IOException, InterruptedException, RefusedException {
        if (!assignments.isEmpty()) {
            List<String> words = new ArrayList<>(List.of("set"));
            words.addAll(assignments);
            domain.asadmin().call(words);
        }
    }
}
