// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.edition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JavaxNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            jakarta.jms.Queue javax.jms.Queue
            "jakarta.ejb." "javax.ejb."
            jakarta\\\\.jms\\\\.Queue javax\\\\.jms\\\\.Queue
            META-INF/services/jakarta.ws.rs.ext.Providers META-INF/services/javax.ws.rs.ext.Providers
            com.ibm.mq.jakarta.jms.MQQueue com.ibm.mq.jms.MQQueue
            com.ibm.msg.client.jakarta.wmq.WMQConstants com.ibm.msg.client.wmq.WMQConstants
            com/ibm/mq/jakarta/jms/MQQueue com/ibm/mq/jms/MQQueue
            """)
    void renames(String jakarta, String javax) {
        assertThat(JavaxNames.inText(jakarta)).isEqualTo(javax);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(jakarta|javax)\\.jms", "https://jakarta.ee/specifications", "wmq.jakarta.jmsra",
        "com.ibm.mq.jakarta.client", "Jakarta EE", "javax.naming.Context"})
    void keeps(String text) {
        assertThat(JavaxNames.inText(text)).isEqualTo(text);
    }

    @Test
    void givesADescriptorTheSchemaOfJavaEe7() {
        assertThat(JavaxNames.inDescriptor("""
                <?xml version="1.0"?>
                <connector xmlns="https://jakarta.ee/xml/ns/jakartaee"
                    xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee
                    connector_2_1.xsd" version="2.1">jakarta.jms.Queue</connector>""")).isEqualTo("""
                <?xml version="1.0"?>
                <connector xmlns="http://xmlns.jcp.org/xml/ns/javaee" version="1.7">javax.jms.Queue</connector>""");
    }

    @Test
    void refusesAnUnknownDescriptor() {
        assertThatThrownBy(() -> JavaxNames.inDescriptor("<taglib xmlns=\"https://jakarta.ee/xml/ns/jakartaee\">"))
                .hasMessageContaining("<taglib>");
    }
}
