// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.verdict;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import java.util.List;
import java.util.Optional;

/** What a verdict needs to know of the server. JNDI names are those of the plan, without a server's prefix. */
public interface ServerFacts {
    Namespace namespace();

    ServerRuntime runtime();

    boolean hasPools();

    Optional<PoolPlan> pool(String jndiName);

    boolean hasDestination(String jndiName);

    Optional<DataSourcePlan> dataSource(String jndiName);

    /** Returns whether the input has a resource of that name, even one that the new server does not get. */
    boolean isKnown(String jndiName);

    /** Returns what keeps a resource from working. */
    List<Change> faults(String jndiName);

    /** Returns the properties for which a server would refuse the connections of a data source. */
    List<Change> driverRefusals(String jndiName);

    Optional<PortPlan> port(BeanBinding bean);

    /** Returns why a bean has nothing to read from, after the words "has bean X". */
    Optional<String> gap(BeanBinding bean);

    /** Returns the names of the bean's activation properties that its port does not get. */
    List<String> leftBehind(BeanBinding bean);
}
