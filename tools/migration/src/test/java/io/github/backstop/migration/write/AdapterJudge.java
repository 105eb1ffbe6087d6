// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.write.Dialect;
import io.github.backstop.migration.plan.Finding.Kind;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.ra.BackstopListenerPort;
import io.github.backstop.ra.DeploymentCheck;
import io.github.backstop.ra.ListenerPortSettings;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives the adapter what each server would pass to it after a migration, with secrets.env filled in. */
public final class AdapterJudge {
    private static final Set<Kind> EXPLAINING = Set.of(Kind.VALUE_NOT_ALLOWED, Kind.NOT_FOUND, Kind.VARIABLE,
            Kind.OTHER_PROVIDER);
    private static final Map<String, String> FILLED_IN = Map.of("transportType", "CLIENT", "ccdtURL", "file:/table",
            "arbitraryProperties", "MDREAD=YES");

    /** @param application empty for a factory or a destination, and for a bean that was not given */
    public record Refusal(String application, String text) { }

    private interface Deployment {
        void run() throws JMSException, ResourceException;
    }

    private final List<Refusal> refusals = new ArrayList<>();

    private AdapterJudge() { }

    /** Each refusal must have a finding, and that of a bean the verdict that its application cannot start. */
    public static void assertForeseen(ServerPlan plan) {
        for (TargetServer server : plan.namespace().servers()) {
            for (Refusal refusal : refusals(plan, server)) {
                assertThat(plan.verdicts()).as("%s on %s", refusal, server)
                        .noneMatch(one -> one.server() == server && one.application().equals(refusal.application())
                                && one.result() != Verdict.Result.CANNOT_START);
                assertThat(plan.findings().stream().anyMatch(finding -> EXPLAINING.contains(finding.kind())))
                        .as("a finding for %s on %s", refusal, server).isTrue();
            }
        }
    }

    public static List<Refusal> refusals(ServerPlan plan, TargetServer server) {
        AdapterJudge judge = new AdapterJudge();
        Dialect dialect = new Dialect(server, plan.installation());
        try (DeploymentCheck adapter = new DeploymentCheck(server == TargetServer.LIBERTY)) {
            plan.pools().forEach(pool -> judge.deploy("", () -> adapter.factory(
                    Dialect.text(dialect.jndi(pool.jndiName())), filledIn(dialect.properties(pool)))));
            plan.destinations().forEach(one -> judge.deploy("", () -> adapter.destination(
                    Dialect.text(dialect.jndi(one.jndiName())), one.type().equals("Topic"),
                    filledIn(dialect.properties(one, false)))));
            for (PortPlan port : plan.ports()) {
                for (BeanBinding bean : port.beans()) {
                    Map<String, String> activation = filledIn(dialect.activation(port, bean, plan.namespace()));
                    bean.declared().forEach(server == TargetServer.LIBERTY ? activation::put : activation::putIfAbsent);
                    judge.deploy(bean.application(), () -> adapter.bean(dialect.jndi(port.jndiName()),
                            server == TargetServer.PAYARA ? new BackstopListenerPort() : new ListenerPortSettings(),
                            filledIn(dialect.properties(port)), activation));
                }
            }
        }
        return judge.refusals;
    }

    private void deploy(String application, Deployment deployment) {
        try {
            deployment.run();
        } catch (InvalidPropertyException | JMSException | ResourceException e) {
            refusals.add(new Refusal(application, e.getMessage()));
        }
    }

    private static Map<String, String> filledIn(Map<String, String> properties) {
        Map<String, String> values = new HashMap<>(properties);
        values.replaceAll((name, value) -> value.contains("${") ? FILLED_IN.getOrDefault(name, "1") : value);
        return values;
    }
}
