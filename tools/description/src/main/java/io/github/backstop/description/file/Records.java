// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.description.model.Application;
import io.github.backstop.description.model.ApplicationModule;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.Console;
import io.github.backstop.description.model.DataSource;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Destination;
import io.github.backstop.description.model.Factory;
import io.github.backstop.description.model.Port;
import io.github.backstop.description.model.Server;

/** Makes the records from the sections of a file. {@link DescriptionText} is the way back. */
final class Records {
    private Records() { }

    static Description description(Section root) {
        Section server = root.section("server");
        return new Description(new Server(server.text("edition"), server.text("transactionTimeout"),
                        server.section("properties").texts(), server.section("jndiStrings").texts()),
                root.section("adapter").texts(),
                root.each("queueManagers", (name, manager) -> manager.texts()),
                root.each("factories", Records::factory),
                root.each("destinations", (name, destination) -> new Destination(name, destination.texts())),
                root.each("ports", Records::port),
                root.each("dataSources", Records::dataSource),
                root.each("applications", Records::application),
                root.find("console").map(console -> new Console(console.text("operatorPassword"))));
    }

    private static Factory factory(String jndiName, Section factory) {
        return new Factory(jndiName, factory.text("name"), factory.text("type"), factory.text("queueManager"),
                factory.text("poolSize"), factory.text("transactionSupport"),
                Boolean.parseBoolean(factory.text("securityApplication")), factory.texts(Format.FACTORY_PROPERTIES));
    }

    private static Port port(String name, Section port) {
        return new Port(name, port.text("jndiName"), port.texts(Format.PORT_PROPERTIES),
                port.section("activation").texts(), port.list("activationSpecs"));
    }

    private static DataSource dataSource(String jndiName, Section source) {
        // A class without XA then fails at once, whereas a pool without XA would silently repeat work after a crash.
        boolean xa = !source.text("xa").equalsIgnoreCase("false");
        return new DataSource(jndiName, source.text("name"), source.text("class"), xa, source.list("drivers"),
                source.text("poolSize"), source.text("isolation"), source.section("properties").texts());
    }

    private static Application application(String name, Section application) {
        return new Application(name, application.text("archive"), application.text("origin"),
                application.each("modules", Records::module));
    }

    private static ApplicationModule module(String path, Section module) {
        return new ApplicationModule(path, module.each("beans", Records::bean), module.section("references").texts(),
                module.section("environment").texts());
    }

    private static Bean bean(String name, Section bean) {
        return new Bean(name, bean.text("port"), bean.section("activation").texts(),
                bean.section("references").texts(), bean.section("environment").texts(),
                bean.text("transactionTimeout"));
    }
}
