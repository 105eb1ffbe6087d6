// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.mqi;

import io.github.backstop.qmgr.command.Commands;
import io.github.backstop.qmgr.command.View;
import io.github.backstop.qmgr.queue.Attribute;
import java.util.List;
import java.util.Set;

/** Tells the DISPLAY commands where the status of a running queue manager comes from. */
final class StatusViews {

    private StatusViews() {
    }

    static void register(QueueManager queueManager, Commands commands, Set<Connection> connections, Channels channels) {
        StateRows states = new StateRows(queueManager, queueManager.clock().instant(), connections);
        commands.show(View.QMGR, states::queueManager);
        commands.show(View.QMSTATUS, states::status);
        commands.show(View.CONN, states::connections);
        HandleRows handles = new HandleRows(connections);
        commands.show(View.QSTATUS_HANDLES, handles::ofQueues);
        commands.show(View.CONN_HANDLES, handles::ofConnections);
        commands.show(View.CONN_ALL, pattern -> handles.ofConnections(pattern,
                connection -> List.of(StateRows.connection(connection))));
        TopicRows tree = new TopicRows(queueManager.publishSubscribe(), connections);
        commands.show(View.TPSTATUS, tree::topics);
        commands.show(View.TPSTATUS_SUBS, tree::subscribers);
        commands.show(View.TPSTATUS_PUBS, tree::publishers);
        commands.show(View.SBSTATUS, tree::subscriptions);
        commands.show(View.PUBSUB, pattern -> tree.publishSubscribe(queueManager.queueManagerName(),
                queueManager.settings().number(Attribute.PSMODE)));
        commands.show(View.LSSTATUS, pattern -> List.of());
        commands.show(View.CHSTATUS, new ChannelRows(channels)::rows);
    }
}
