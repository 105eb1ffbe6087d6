// SPDX-License-Identifier: Apache-2.0
/** The options of a queue or topic. Serialized destinations name a class of this package, so it keeps its name. */
package io.github.backstop.ra.internal.destination;
