// SPDX-License-Identifier: Apache-2.0
package com.sun.enterprise.transaction.spi;

/** Stands in for Payara's interface, of which only the name matters. */
public interface RecoveryResourceHandler { }
