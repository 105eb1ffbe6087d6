// SPDX-License-Identifier: Apache-2.0
/** What an application's code and descriptors use, and the repairs that its converted copy needs. */
package io.github.backstop.description.application;
