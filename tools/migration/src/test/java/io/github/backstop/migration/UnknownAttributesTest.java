// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever is added to a messaging resource, wherever in it, becomes a finding. */
class UnknownAttributesTest {
    private static final Pattern TAG = Pattern.compile("<(factories|j2cActivationSpec|listenerPorts|services|mapping"
            + "|connectionPool|sessionPool|stateManagement|resourceProperties)\\b([^>]*?)(/?)>");

    @Test
    void randomAttributesPropertiesAndElementsAreFindings(@TempDir Path directory) throws Exception {
        for (int seed = 0; seed < 25; seed++) {
            TestCell cell = new TestCell(directory.resolve("seed" + seed));
            String withPort = cell.read(TestCell.SERVER);
            cell.factory("", "<connectionPool/><sessionPool/><mapping/>").specification()
                    .resource("MQTopic", "jndiName='jms/T' baseTopicName='t'").write(TestCell.SERVER, withPort);
            Random random = new Random(seed);
            List<String> added = new ArrayList<>();
            for (String file : List.of("resources.xml", TestCell.SERVER)) {
                cell.write(file, TAG.matcher(cell.read(file)).replaceAll(tag -> "<$1$2" + addition(random, added)
                        + (tag.group(3).isEmpty() ? "" : "</$1>")));
            }

            assertThat(added).hasSize(24);
            assertThat(cell.plan().findings().toString()).as("seed " + seed).contains(added);
        }
    }

    private static String addition(Random random, List<String> added) {
        String name = "a" + Long.toHexString(random.nextLong());
        String value = "v" + Long.toHexString(random.nextLong());
        added.addAll(List.of(name, value));
        List<String> forms = List.of(" %s='%s'>", " xmi:%s='%s'>", "><child><deeper %s='%s'/></child>",
                "><%s>%s</%1$s>", "><propertySet><resourceProperties name='%s' value='%s'/></propertySet>",
                "><resourceProperties name='arbitraryProperties' value='%s=\"%s\"'/>");
        return forms.get(random.nextInt(forms.size())).formatted(name, value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"connectionFactoryLookup=jms/cf", "hostName=mq", "connectionNameList=mq(1414)",
        "ccdtURL=file:/table.json", "userName=shop"})
    void whatIsAssumedForAnArchiveAloneIsNotReportedAsLeftBehind(String property, @TempDir Path directory)
            throws Exception {
        TestInput input = new TestInput(directory);

        assertThat(input.migrate(input.write("a.jar", TestInput.zip("META-INF/ejb-jar.xml", """
                <ejb-jar version='3.2'><enterprise-beans><message-driven><ejb-name>OrderBean</ejb-name>
                <activation-config>%s</activation-config></message-driven></enterprise-beans></ejb-jar>"""
                .formatted(TestCell.property(property))))))
                .contains("port OrderBean:").doesNotContain("BSTP0512W", "Left behind");
    }
}
