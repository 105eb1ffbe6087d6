// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.ejb.BackoutPolicy;

@BackoutPolicy(backoutThreshold = 3, backoutRequeueQueue = "MOVED",
        requeueConnectionFactory = "java:comp/env/jms/Requeue")
public class BindingsPolicyBean extends BindingsBean { }
