// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.console.failures.FailedCorpus.hasFailure;
import static io.github.backstop.console.failures.FailedCorpus.hasOrigin;
import static io.github.backstop.console.failures.FailedCorpus.isDeadLetter;

import io.github.backstop.testing.corpus.Order;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** A query, and the orders that an operator means by it. */
record CorpusQuery(MessageQuery query, Predicate<Order> means) {

    enum Kind {
        ALL, BODY, TEXT, NUMBER, PROPERTY, FLAG, FLAG_AS_STORED, JMS_GROUP, CORRELATION_ID, MESSAGE_ID, ID_AS_TEXT,
        START_OF_ALL_IDS, GROUP
    }

    /** Returns a query for something that this order has. */
    static CorpusQuery like(Order model, FailedMessage row, Kind kind) {
        String customer = model.customer();
        String number = "ord-" + model.number();
        String correlationId = model.envelope().correlationId().isEmpty() ? "cart-1" : model.envelope().correlationId();
        String group = model.group().isEmpty() ? "CART-1" : model.group();
        return switch (kind) {
            case ALL -> new CorpusQuery(MessageQuery.ALL, order -> true);
            case BODY -> content("", customer, "", order -> contains(order.document(), customer));
            case TEXT -> content("", "", customer, order -> contains(order.document(), customer));
            case NUMBER -> content("", "", number, model::equals);
            case PROPERTY -> content("customer=" + customer, "", "",
                    order -> order.form().hasProperties() && order.customer().equals(customer));
            case FLAG -> content("urgent=" + model.urgent(), "", "",
                    order -> order.form().hasProperties() && order.urgent() == model.urgent());
            case FLAG_AS_STORED -> content("urgent=1", "", "", Order::urgent);
            case JMS_GROUP -> content("JMSXGroupID=" + group, "", "", order -> order.group().equals(group));
            case CORRELATION_ID -> ids("", correlationId,
                    order -> order.envelope().correlationId().equals(correlationId));
            case MESSAGE_ID -> ids(row.messageId(), "", order -> sharesId(order, model));
            case ID_AS_TEXT -> content("", "", row.messageId(), order -> sharesId(order, model));
            case START_OF_ALL_IDS -> content("", "", "414d", order -> false);
            case GROUP -> new CorpusQuery(MessageQuery.of("", row.cause().variantId()),
                    order -> sharesCause(order, model));
        };
    }

    /** A message of unknown origin may be that of any port on its backout queue. */
    CorpusQuery ofPort(String queue) {
        return new CorpusQuery(new MessageQuery("LP." + queue, "", "", query.group(), query.messageId(),
                query.correlationId(), Optional.empty(), Optional.empty(), query.property(), query.body(),
                query.text()),
                means.and(order -> order.owner().equals(queue) || (!hasOrigin(order) && !queue.equals("ORDERS"))));
    }

    /** IBM's client gives each dead letter a new id. */
    private static boolean sharesId(Order order, Order model) {
        return isDeadLetter(model) ? order.equals(model)
                : order.envelope().messageId().equals(model.envelope().messageId());
    }

    private static boolean sharesCause(Order order, Order model) {
        if (!hasFailure(order) || !hasFailure(model)) {
            return hasFailure(order) == hasFailure(model);
        }
        return order.failure() == model.failure();
    }

    private static boolean contains(String text, String part) {
        return text.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }

    private static CorpusQuery content(String property, String body, String text, Predicate<Order> means) {
        return new CorpusQuery(MessageQuery.ALL.withContent(property, body, text), means);
    }

    private static CorpusQuery ids(String messageId, String correlationId, Predicate<Order> means) {
        return new CorpusQuery(new MessageQuery("", "", "", "", messageId, correlationId, Optional.empty(),
                Optional.empty(), "", "", ""), means);
    }
}
