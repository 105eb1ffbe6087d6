// SPDX-License-Identifier: Apache-2.0
package jakarta.json.stream;

/** The port knows this exception only by its name, and this module has no JSON parser. */
public class JsonParsingException extends RuntimeException {

    private static final long serialVersionUID = 1L;
}
