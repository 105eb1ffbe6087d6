// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.failures.MessageQuery;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** Conditions that a failed message must all meet. */
public class QueryParameters {
    static final String SCOPE = "fleet also covers the ports that only other servers have. Default: server.";
    static final String TEXT = "Text in an id, a property, the exception or, for operators, the body.";

    @QueryParam("port")
    private String port;
    @Parameter(description = "The queue that the message is on.")
    @QueryParam("queue")
    private String queue;
    @Parameter(description = "BACKOUT or DEAD_LETTER.")
    @QueryParam("place")
    private String place;
    @Parameter(description = "The id of a failure group.")
    @QueryParam("group")
    private String group;
    @Parameter(description = "A JMSMessageID, or its start.")
    @QueryParam("messageId")
    private String messageId;
    @Parameter(description = "As text, or as ID: and hexadecimal digits.")
    @QueryParam("correlationId")
    private String correlationId;
    @Parameter(description = "Failed at or after this time.")
    @QueryParam("from") @Accepts(ValueRule.TIME)
    private Instant from;
    @Parameter(description = "Failed before this time.")
    @QueryParam("to") @Accepts(ValueRule.TIME)
    private Instant to;
    @Parameter(description = "NAME or NAME=VALUE.")
    @QueryParam("property")
    private String property;
    @Parameter(description = "Text in the body, in any case. For operators only.")
    @QueryParam("body")
    private String body;
    @Parameter(description = TEXT)
    @QueryParam("text")
    private String text;
    @Parameter(description = SCOPE)
    @QueryParam("scope") @Accepts(ValueRule.SCOPE)
    private String scope;

    MessageQuery query() {
        return new MessageQuery(port, queue, place, group, messageId, correlationId, Optional.ofNullable(from),
                Optional.ofNullable(to), property, body, text).inFleet(isFleet(scope));
    }

    boolean hasScope() {
        return scope != null;
    }

    static boolean isFleet(String scope) {
        return scope != null && scope.strip().equals("fleet");
    }
}
