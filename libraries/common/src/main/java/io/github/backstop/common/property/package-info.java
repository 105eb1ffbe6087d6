// SPDX-License-Identifier: Apache-2.0
/** Tables of properties: their definitions, their checked values, and where each value came from. */
package io.github.backstop.common.property;
