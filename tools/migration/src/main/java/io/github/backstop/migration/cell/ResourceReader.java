// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.FlatAttributes;
import io.github.backstop.description.archive.XmlElement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Takes messaging resources and data sources out of a resources.xml. Each server resolves the variables later. */
final class ResourceReader {
    private static final Pattern JMS_KIND = Pattern.compile("(MQ|WASQueue|WASTopic|GenericJMS).*");

    private ResourceReader() { }

    static List<Resource> read(XmlElement root) {
        List<Resource> resources = new ArrayList<>();
        for (XmlElement provider : root.name().equals("XMI") ? root.children() : List.of(root)) {
            if (provider.is("JDBCProvider")) {
                resources.addAll(DataSourceReader.read(provider));
            }
            boolean mq = provider.get("name").matches(".*(WebSphere|IBM) MQ.*")
                    || provider.get("archivePath").contains("wmq.");
            boolean messaging = mq || provider.is("JMSProvider") || provider.get("name").startsWith("SIB JMS")
                    || provider.descendants("connectionDefinitions")
                            .anyMatch(definition -> definition.get("connectionFactoryInterface").contains(".jms."));
            Map<String, String> inherited = new LinkedHashMap<>();
            provider.children("propertySet").forEach(set ->
                    FlatAttributes.of(set).forEach((name, value) -> inherited.put("provider." + name, value)));
            for (XmlElement element : provider.children()) {
                String kind = switch (element.name()) {
                    case "j2cActivationSpec" -> mq ? "MQActivationSpec" : "J2CActivationSpec";
                    case "j2cAdminObjects", "factories" ->
                        messaging || JMS_KIND.matcher(element.kind()).matches() ? element.kind() : "";
                    default -> "";
                };
                if (!kind.isEmpty()) {
                    Map<String, String> values = FlatAttributes.of(element);
                    values.putAll(inherited);
                    resources.add(Resource.of(kind, values, element.source()));
                }
            }
        }
        return resources;
    }
}
