// SPDX-License-Identifier: Apache-2.0
/** What a WildFly needs, as a script for its command line and as the driver of {@code install}. */
package io.github.backstop.description.wildfly;
