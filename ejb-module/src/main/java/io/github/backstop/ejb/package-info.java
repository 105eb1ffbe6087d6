// SPDX-License-Identifier: Apache-2.0
/** The interceptors and the API that a bean may use. They reach a port through JMX alone. */
package io.github.backstop.ejb;
