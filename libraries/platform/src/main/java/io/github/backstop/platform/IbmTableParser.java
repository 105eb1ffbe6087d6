// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The parser of channel tables in IBM's client. It is no documented API, but the binary format is not published. */
public final class IbmTableParser {

    private IbmTableParser() { }

    /**
     * Returns the table's channel definitions.
     *
     * @param definition IBM's public class MQCD, whose loader sees the parser
     * @throws InvocationTargetException with IBM's exception, if the table is faulty
     */
    public static <T> List<T> parse(URL table, Class<T> definition) throws ReflectiveOperationException {
        ClassLoader client = definition.getClassLoader();
        Field environment = Class.forName(PrivateName.IBM_ENVIRONMENT.className(), true, client)
                .getField(PrivateName.IBM_ENVIRONMENT.member());
        Object parser = Class.forName(PrivateName.IBM_TABLE_PARSER.className(), true, client)
                .getConstructor(environment.getType(), URL.class).newInstance(environment.get(null), table);
        List<T> entries = new ArrayList<>();
        ((Iterator<?>) PrivateName.IBM_TABLE_PARSER.call(parser))
                .forEachRemaining(entry -> entries.add(definition.cast(entry)));
        return entries;
    }
}
