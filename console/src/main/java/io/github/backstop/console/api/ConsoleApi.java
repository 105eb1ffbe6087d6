// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.AnswerWriter;
import io.github.backstop.console.api.http.ErrorMapper;
import io.github.backstop.console.api.http.ParameterCheck;
import io.github.backstop.console.api.http.RequestNormalizer;
import io.github.backstop.console.api.http.ValueConverters;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.security.Caller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.OpenAPIDefinition;
import org.eclipse.microprofile.openapi.annotations.enums.SecuritySchemeIn;
import org.eclipse.microprofile.openapi.annotations.enums.SecuritySchemeType;
import org.eclipse.microprofile.openapi.annotations.info.Info;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirement;
import org.eclipse.microprofile.openapi.annotations.security.SecurityScheme;
import org.eclipse.microprofile.openapi.annotations.servers.Server;

/** The REST API. {@code LoginFilter} has checked the login, and for a POST the role and token, before it is called. */
@ApplicationPath("api")
@OpenAPIDefinition(
        info = @Info(title = "Backstop", version = "1",
                description = "Listener ports and failed messages of this server. "
                        + "docs/reference/console.md explains the login."),
        servers = @Server(url = "/backstop/api"),
        security = {@SecurityRequirement(name = "basic"), @SecurityRequirement(name = "session"),
            @SecurityRequirement(name = "bearer")})
@SecurityScheme(securitySchemeName = "bearer", type = SecuritySchemeType.HTTP, scheme = "bearer", bearerFormat = "JWT")
@SecurityScheme(securitySchemeName = "basic", type = SecuritySchemeType.HTTP, scheme = "basic")
@SecurityScheme(securitySchemeName = "session", type = SecuritySchemeType.APIKEY, in = SecuritySchemeIn.COOKIE,
        apiKeyName = "BACKSTOP")
public class ConsoleApi extends Application {

    /** A port's name may contain slashes. */
    static final String PORT = "ports/{port: .+}";
    /** Excludes the words that follow a port's name, so that a port may be called {@code lp/messages}. */
    static final String MESSAGE_ID = "{messageId: (?!start$|stop$|start-everywhere$|stop-everywhere$|history$"
            + "|redrive$|queue-work$|try-now$|dismiss-outage$)[^/]+}";

    @Override
    public Set<Class<?>> getClasses() {
        return Set.of(SessionResource.class, PortResource.class, PortControlResource.class, PortMessageResource.class,
                DeadLetterResource.class, QueueWorkResource.class, FailedMessageResource.class, JobResource.class,
                JournalResource.class, RequestNormalizer.class, ParameterCheck.class, ValueConverters.class,
                AnswerWriter.class, ErrorMapper.class, OutageResource.class, WaitingResource.class,
                FleetResource.class, CheckResource.class, WebhookResource.class, SearchResource.class,
                ApiPortFilter.class);
    }

    @Override
    public Map<String, Object> getProperties() {
        return Map.of("jersey.config.server.wadl.disableWadl", true);
    }

    static Requester requester(HttpServletRequest request) {
        Caller caller = Caller.of(request);
        return new Requester(caller.at(request), caller.operator(), caller.operatesAll());
    }
}
