// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;

/** Has the server discard it with an open consumer. */
@Stateless
public class CarelessEjb {

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void fail(ConnectionFactory factory) {
        JMSContext reading = factory.createContext();
        reading.createConsumer(reading.createQueue(KeptObjectsBean.LEFT));
        throw new IllegalArgumentException(Ending.PLANNED);
    }
}
