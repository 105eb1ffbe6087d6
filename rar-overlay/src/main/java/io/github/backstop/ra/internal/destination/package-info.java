// SPDX-License-Identifier: Apache-2.0
/** Internal, and free to change: what the administered objects that extend IBM's destinations have in common. */
package io.github.backstop.ra.internal.destination;
