// SPDX-License-Identifier: Apache-2.0
/** Shows a server's waiting recovery across class loaders. The data sources' jars have a copy of this package. */
package io.github.backstop.port.internal.recovery;
