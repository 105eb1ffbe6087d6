// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import java.util.List;
import java.util.Map;

/** What may stand at one place of the file. The reader and the JSON Schema both follow it. */
sealed interface Shape {
    /** Returns a sentence for an editor's help. */
    String meaning();

    /** What a value may hold besides plain text. An env-entry may have variables, or be empty. */
    enum Content { TEXT, VARIABLES, ENTRY }

    /** A single value. */
    record Value(PropertyDefinition<?> definition, Content content) implements Shape {
        @Override
        public String meaning() {
            return definition.meaning();
        }
    }

    /** A list of values. */
    record Values(Value each) implements Shape {
        @Override
        public String meaning() {
            return each.meaning();
        }
    }

    /** A mapping with fixed keys. */
    record Fields(String meaning, Map<String, Shape> fields, List<String> required) implements Shape { }

    /** A mapping whose keys the user chooses. */
    record Named(String meaning, AllowedValues<String> names, Shape each) implements Shape { }
}
