// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.description.model.Application;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.DataSource;
import io.github.backstop.description.model.DefaultNames;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Factory;
import io.github.backstop.description.model.Port;
import io.github.backstop.description.model.Server;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/** Writes a description as YAML, without its defaults. Reading the text gives an equal description. */
public final class DescriptionText {
    private static final String INTRODUCTION = """
            # This server's description. It is yours to edit, and holds no secret; see docs/reference/description.md.
            # ${NAME} comes from secrets.env or the environment. Paths are relative to this file.
            """;

    /** A mapping that leaves out what is not set. */
    private static final class Keys {
        private final Map<String, Object> map = new LinkedHashMap<>();

        Keys text(String key, String value) {
            return unless("", key, value);
        }

        Keys unless(Object usual, String key, Object value) {
            if (!value.equals(usual)) {
                map.put(key, value);
            }
            return this;
        }

        Keys all(Map<String, String> properties) {
            map.putAll(properties);
            return this;
        }

        /** Copies, because the library would write an alias for an object that it meets twice. */
        Keys section(String key, Map<String, ?> values) {
            return unless(Map.of(), key, new LinkedHashMap<>(values));
        }

        Keys list(String key, List<String> values) {
            return unless(List.of(), key, new ArrayList<>(values));
        }

        <T> Keys each(String key, Map<String, T> values, Function<T, Keys> conversion) {
            Map<String, Object> converted = new LinkedHashMap<>();
            values.forEach((name, value) -> converted.put(name, conversion.apply(value).map));
            return section(key, converted);
        }
    }

    /** The library's block style does not keep every line break. */
    private static final class Escaping extends StandardRepresenter {
        Escaping(DumpSettings settings) {
            super(settings);
        }

        @Override
        protected Node representScalar(Tag tag, String value, ScalarStyle style) {
            boolean special = value.chars().anyMatch(Character::isISOControl);
            return super.representScalar(tag, value, special ? ScalarStyle.DOUBLE_QUOTED : style);
        }
    }

    private DescriptionText() { }

    public static String of(Description description) {
        Keys root = new Keys().text("format", Format.NUMBER)
                .section("server", server(description.server()).map)
                .section("adapter", description.adapter())
                .each("queueManagers", description.queueManagers(), properties -> new Keys().all(properties))
                .each("factories", description.factories(), DescriptionText::factory)
                .each("destinations", description.destinations(), one -> new Keys().all(one.properties()))
                .each("ports", description.ports(), DescriptionText::port)
                .each("dataSources", description.dataSources(), DescriptionText::dataSource)
                .each("applications", description.applications(), DescriptionText::application);
        description.console().ifPresent(console ->
                root.map.put("console", new Keys().text("operatorPassword", console.operatorPassword()).map));
        DumpSettings settings = DumpSettings.builder().setSchema(new FailsafeSchema())
                .setDefaultFlowStyle(FlowStyle.BLOCK).setSplitLines(false).setIndentWithIndicator(true)
                .setIndicatorIndent(2).build();
        return root.map.entrySet().stream()
                .map(section -> new Dump(settings, new Escaping(settings)).dumpToString(Map.ofEntries(section)))
                .collect(Collectors.joining("\n", INTRODUCTION, ""));
    }

    private static Keys server(Server server) {
        return new Keys().unless(Server.DEFAULT_EDITION, "edition", server.edition())
                .text("transactionTimeout", server.transactionTimeout())
                .section("properties", server.properties()).section("jndiStrings", server.jndiStrings());
    }

    private static Keys factory(Factory factory) {
        return new Keys().unless(Factory.DEFAULT_TYPE, "type", factory.type())
                .text("queueManager", factory.queueManager())
                .unless(DefaultNames.ofPool(factory.jndiName()), "name", factory.name())
                .text("poolSize", factory.poolSize())
                .unless(Factory.DEFAULT_TRANSACTION_SUPPORT, "transactionSupport", factory.transactionSupport())
                .unless("false", "securityApplication", String.valueOf(factory.securityApplication()))
                .all(factory.properties());
    }

    private static Keys port(Port port) {
        return new Keys().unless(DefaultNames.ofPort(port.name()), "jndiName", port.jndiName()).all(port.properties())
                .section("activation", port.activation()).list("activationSpecs", port.activationSpecs());
    }

    private static Keys dataSource(DataSource source) {
        return new Keys().text("class", source.className())
                .unless("true", "xa", String.valueOf(source.xa()))
                .list("drivers", source.drivers())
                .unless(DefaultNames.ofPool(source.jndiName()), "name", source.name())
                .text("poolSize", source.poolSize()).text("isolation", source.isolation())
                .section("properties", source.properties());
    }

    private static Keys application(Application application) {
        return new Keys().text("archive", application.archive()).text("origin", application.origin())
                .each("modules", application.modules(), module -> new Keys()
                        .each("beans", module.beans(), DescriptionText::bean)
                        .section("references", module.references()).section("environment", module.environment()));
    }

    private static Keys bean(Bean bean) {
        return new Keys().text("port", bean.port()).section("activation", bean.activation())
                .section("references", bean.references()).section("environment", bean.environment())
                .text("transactionTimeout", bean.transactionTimeout());
    }
}
