// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.liberty.LibertyDriver;
import io.github.backstop.description.liberty.LibertyObjects;
import io.github.backstop.description.payara.PayaraDriver;
import io.github.backstop.description.payara.PayaraObjects;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.ServerLocation;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.wildfly.WildFlyDriver;
import io.github.backstop.description.wildfly.WildFlyObjects;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** The servers that {@code install} can change. */
public enum ServerKind {
    PAYARA(TargetServer.PAYARA, PayaraObjects::of, PayaraDriver::new),
    WILDFLY(TargetServer.WILDFLY, WildFlyObjects::of, WildFlyDriver::new),
    LIBERTY(TargetServer.LIBERTY, LibertyObjects::of, LibertyDriver::new);

    private interface Finder {
        ServerDriver at(ServerLocation location) throws IOException, InterruptedException, RefusedException;
    }

    private final TargetServer server;
    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method
    private final Function<Installation, List<ServerObject>> objects;
    @SuppressWarnings("ImmutableEnumChecker") // a reference to a constructor
    private final Finder finder;

    ServerKind(TargetServer server, Function<Installation, List<ServerObject>> objects, Finder finder) {
        this.server = server;
        this.objects = objects;
        this.finder = finder;
    }

    public ServerDriver driver(ServerLocation location) throws IOException, InterruptedException, RefusedException {
        return finder.at(location);
    }

    TargetServer server() {
        return server;
    }

    List<ServerObject> objects(Installation plan) {
        return objects.apply(plan);
    }
}
