// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.DeclaredParameter;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.security.ConsoleSession;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.MediaType;
import java.lang.reflect.Method;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;

/** Adds what the filters do for every operation to the generated document. It runs in the build, not in the server. */
public class OpenApiConventions implements OASFilter {

    private static final Map<String, String> ERRORS = new TreeMap<>(Map.of(
            "400", "A parameter is unknown, repeated, invalid or does not apply. Nothing was changed.",
            "401", "Not logged in.",
            "403", "The role backstop-operator or the token is missing, or the request comes from another site.",
            "404", "No such port, message or job.",
            "409", "Refused; the message says why."));
    private static final Map<String, String> COMMON_PARAMETERS = Map.of(
            "port", "Name of a port. Its slashes stay slashes.",
            "messageId", "JMSMessageID.",
            "id", "As a list gave it.",
            "place", "INPUT (the default), BACKOUT or DEAD_LETTER.",
            "filter", "Patterns of a rules table, such as DESTQ(ORDERS) REASON(MQRC_Q_FULL).",
            "most", "The most to list or act on. Without it, an action takes all.",
            "perSecond", "Messages per second. Default: no limit.",
            "dryRun", "Count the messages and change nothing.",
            "body", "Bytes of the body to show.",
            "target", "The queue to put messages on. A resend uses it only if their origin is unknown.");

    @Override
    public Operation filterOperation(Operation operation) {
        Method method = new ConsoleApi().getClasses().stream().flatMap(type -> Stream.of(type.getMethods()))
                .filter(candidate -> candidate.getName().equals(operation.getOperationId())).findFirst().orElseThrow();
        if (operation.getParameters() != null) {
            operation.getParameters().forEach(parameter -> describe(parameter, method));
        }
        if (method.isAnnotationPresent(POST.class)) {
            operation.addParameter(OASFactory.createParameter().name(ConsoleSession.HEADER).in(Parameter.In.HEADER)
                    .schema(string()).description("The token from GET /session; send its cookie too. Required unless "
                            + "the request has a bearer token."));
        }
        ERRORS.forEach((status, meaning) -> operation.getResponses().addAPIResponse(status,
                OASFactory.createAPIResponse().description(meaning).content(OASFactory.createContent().addMediaType(
                        MediaType.APPLICATION_JSON,
                        OASFactory.createMediaType().schema(OASFactory.createSchema().ref("Message"))))));
        operation.getResponses().getAPIResponses().values().forEach(response -> offerText(response.getContent()));
        return operation;
    }

    @Override
    public void filterOpenAPI(OpenAPI document) {
        ResourceBundle fields = ResourceBundle.getBundle(getClass().getPackageName() + ".openapi-fields");
        // the generator takes isKnown() for a property, but RecordJson writes components only
        document.getComponents().getSchemas().get("Cause").removeProperty("known");
        document.getComponents().getSchemas().forEach((type, schema) -> {
            Map<String, Schema> properties = Objects.requireNonNullElse(schema.getProperties(), Map.of());
            properties.forEach((name, field) -> {
                if (field.getDescription() == null) {
                    Stream.of(type + "." + name, name).filter(fields::containsKey).findFirst()
                            .map(fields::getString).ifPresent(field::setDescription);
                }
                if (field.getItems() != null && field.getItems().getRef() == null) {
                    field.getItems().setDescription(field.getDescription());
                }
                // OpenAPI 3.0 ignores whatever stands beside a reference
                if (field.getRef() != null && (field.getDescription() != null || field.getNullable() != null)) {
                    field.addAllOf(OASFactory.createSchema().ref(field.getRef())).setRef(null);
                }
            });
        });
    }

    private static void offerText(Content content) {
        if (content.hasMediaType(MediaType.APPLICATION_JSON)) {
            content.addMediaType(MediaType.TEXT_PLAIN, OASFactory.createMediaType().schema(string()));
        }
    }

    private static void describe(Parameter parameter, Method method) {
        if (parameter.getDescription() == null) {
            parameter.setDescription(COMMON_PARAMETERS.get(parameter.getName()));
        }
        if (parameter.getIn() == Parameter.In.PATH) {
            parameter.setSchema(string());
        }
        for (DeclaredParameter declared : DeclaredParameter.of(method)) {
            if (declared.name().equals(parameter.getName()) && !declared.repeatable()) {
                String byDefault = Objects.toString(parameter.getSchema().getDefaultValue(), "");
                parameter.setSchema(OASFactory.createSchema().defaultValue(typed(byDefault, declared.rule()))
                        .type(Schema.SchemaType.valueOf(declared.rule().schemaType().toUpperCase(Locale.ROOT)))
                        .description(declared.rule().expected()));
            }
        }
    }

    private static Object typed(String value, ValueRule rule) {
        return value.isEmpty() ? null : switch (rule.schemaType()) {
            case "string" -> value;
            case "boolean" -> Boolean.valueOf(value);
            default -> Integer.valueOf(value);
        };
    }

    private static Schema string() {
        return OASFactory.createSchema().type(Schema.SchemaType.STRING);
    }
}
