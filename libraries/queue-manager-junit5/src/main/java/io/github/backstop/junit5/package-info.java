// SPDX-License-Identifier: Apache-2.0
/** Gives a JUnit 5 test an embedded queue manager. */
package io.github.backstop.junit5;
