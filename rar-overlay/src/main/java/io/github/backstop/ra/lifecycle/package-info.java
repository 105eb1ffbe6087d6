// SPDX-License-Identifier: Apache-2.0
/** Ends an adapter's consumers together, and brings them back. */
package io.github.backstop.ra.lifecycle;
