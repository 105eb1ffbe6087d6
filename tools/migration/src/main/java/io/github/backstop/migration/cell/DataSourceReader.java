// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the data sources of a JDBC provider. The driver's properties get the prefix {@code driver.}. */
final class DataSourceReader {
    /** A URL can hold a password: {@code ;password=x}, {@code //user:x@host} or Oracle's {@code user/x@host}. */
    private static final Pattern CREDENTIALS =
            Pattern.compile("(?i)(passw\\w{0,8}|pwd|secret|token)\\s*=|^jdbc.*[^:]@");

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

    static boolean hasCredentials(String url) {
        return CREDENTIALS.matcher(url).find();
    }

    /** Call it after resolving variables, because a variable can hold the whole URL. */
    static void hideCredentials(Map<String, String> values) {
        values.replaceAll((name, value) ->
                name.startsWith("driver.") && hasCredentials(value) ? Resource.HIDDEN : value);
    }
}
