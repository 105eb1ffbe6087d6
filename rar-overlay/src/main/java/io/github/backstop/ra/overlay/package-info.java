// SPDX-License-Identifier: Apache-2.0
/**
 * Decorators in front of the server's endpoints, one concern each. Every delivery passes {@code ObservedEndpoint},
 * whether one of Backstop's consumers or a wrapped adapter makes it.
 */
package io.github.backstop.ra.overlay;
