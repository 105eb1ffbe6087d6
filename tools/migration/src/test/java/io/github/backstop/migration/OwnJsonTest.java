// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.migration.TransactionLevelTest.Sender;
import java.io.IOException;
import java.nio.file.Path;
import org.json.JSONPropertyIgnore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Payara gives an application the adapter's org.json in place of its own, unless a descriptor says otherwise. */
class OwnJsonTest {

    private static final String WEB_XML = """
            <web-app version='3.0'><resource-ref><res-ref-name>jms/cf</res-ref-name>
            <res-type>javax.jms.ConnectionFactory</res-type></resource-ref></web-app>""";

    private TestInput input;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        input = new TestInput(directory);
    }

    private String ear(String file, Object contents) throws IOException {
        return input.migrate(input.write("a.ear", zip("a.jar", zip(Sender.class),
                "lib/json.jar", zip(JSONPropertyIgnore.class), file, contents)));
    }

    private String war(String loader) throws IOException {
        return input.migrate(input.write("a.war", zip("WEB-INF/web.xml", WEB_XML,
                "WEB-INF/lib/json.jar", zip(JSONPropertyIgnore.class),
                "WEB-INF/glassfish-web.xml", "<glassfish-web-app>" + loader + "</glassfish-web-app>")));
    }

    @Test
    void anEarIsToldItsSetting() throws Exception {
        assertThat(ear("readme.txt", "")).containsPattern("lib/json.jar.*org.json.*<classloading-delegate>false"
                + "</classloading-delegate> in META-INF/glassfish-application.xml");
        assertThat(input.results()).isEqualTo("FAILS_IF_CALLED NOTHING_FOUND NOTHING_FOUND");

        ear("META-INF/glassfish-application.xml",
                "<glassfish-application><classloading-delegate>false</classloading-delegate></glassfish-application>");
        assertThat(input.runsOn()).contains("Payara");
    }

    @Test
    void anEjbJarAloneIsToldToGoIntoAnEar() throws Exception {
        assertThat(input.migrate(input.write("a.jar", zip(Sender.class, JSONPropertyIgnore.class))))
                .contains("pack the jar into an EAR, with org.json in its lib").doesNotContain("of the EAR");
    }

    @Test
    void aWarIsToldItsSettingWhichTheNewDescriptorsThenKeep() throws Exception {
        String setting = "<class-loader delegate=\"false\"/>";
        assertThat(war("<class-loader delegate='true'/>")).contains(setting + " in WEB-INF/glassfish-web.xml");
        assertThat(input.runsOn()).containsExactly("WildFly", "Liberty");
        assertThat(input.converted("a.war", "WEB-INF/glassfish-web.xml")).doesNotContain("class-loader");

        war(setting);
        assertThat(input.runsOn()).contains("Payara");
        assertThat(input.converted("a.war", "WEB-INF/glassfish-web.xml")).contains(setting, "jms/cf");
        assertThat(input.converted("a.war", "WEB-INF/payara-web.xml")).contains(setting);
    }

    @Test
    void theLibraryThatOnlyABundledMqClientNeedsIsNoFinding() throws Exception {
        assertThat(ear("lib/com.ibm.mq.allclient.jar", zip("com/ibm/mq/MQQueueManager.class",
                TestInput.classNaming("org/json/JSONObject")))).doesNotContain("org.json");
    }
}
