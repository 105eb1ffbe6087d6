// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.styles;

import io.github.backstop.ejb.Backstopped;

/** The same bean behind the interceptor. */
@Backstopped
public class InterceptedBean extends InvoiceBean { }
