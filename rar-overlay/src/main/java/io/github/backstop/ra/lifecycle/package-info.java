// SPDX-License-Identifier: Apache-2.0
/** Internal, and free to change: ends an adapter's consumers together, and brings them back. */
package io.github.backstop.ra.lifecycle;
