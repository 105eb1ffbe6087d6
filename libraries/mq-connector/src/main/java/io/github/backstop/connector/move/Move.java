// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What is to become of one message of a batch.
 *
 * @param target empty for a delete
 * @param change sets fields of the copy's descriptor
 */
public record Move(SeenMessage message, Optional<Target> target, boolean keepDeadLetterHeader,
        Consumer<MQMessage> change) {

    public Move(SeenMessage message, Optional<Target> target, boolean keepDeadLetterHeader) {
        this(message, target, keepDeadLetterHeader, copy -> { });
    }

    MQMessage copy(MQMessage got) throws MQException {
        MQMessage copy = keepDeadLetterHeader ? MessageCopies.unchanged(got) : MessageCopies.forResend(got);
        change.accept(copy);
        return copy;
    }
}
