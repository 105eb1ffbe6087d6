// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.FlatAttributes;
import io.github.backstop.description.archive.XmlElement;
import java.util.List;
import java.util.Map;

/** Reads the data sources of a JDBC provider. The driver's properties get the prefix {@code driver.}. */
final class DataSourceReader {
    private DataSourceReader() { }

    static List<Resource> read(XmlElement provider) {
        return provider.children("factories").filter(element -> element.is(Resource.DATA_SOURCE))
                .map(element -> Resource.of(Resource.DATA_SOURCE, values(provider, element), element.source()))
                .toList();
    }

    private static Map<String, String> values(XmlElement provider, XmlElement dataSource) {
        Map<String, String> values = FlatAttributes.of(dataSource, "propertySet");
        dataSource.children("propertySet").forEach(set -> FlatAttributes.of(set).forEach((name, value) ->
                values.put("driver." + name, value)));
        FlatAttributes.of(provider, "factories").forEach((name, value) -> values.put("provider." + name, value));
        return values;
    }
}
