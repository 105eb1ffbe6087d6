// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.mqi;

import io.github.backstop.qmgr.pubsub.NamedDestination;
import io.github.backstop.qmgr.queue.Attribute;

/** Resolves the destinations of subscriptions as MQOPEN would. */
record SubscriberRoutes(QueueManager queueManager) {

    NamedDestination.Route resolve(NamedDestination destination) {
        Resolving.Resolved target = new Resolving(queueManager.queueManagerName(), queueManager.catalog())
                .destination(destination.queue(), destination.queueManager());
        return new NamedDestination.Route(target.queue(),
                new Placement(queueManager, target.queue(), target.remote())::onQueue,
                target.opened().attributes().number(Attribute.PUT) == 1);
    }
}
