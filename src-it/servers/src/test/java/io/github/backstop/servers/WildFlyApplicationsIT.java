// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class WildFlyApplicationsIT extends ApplicationsContract {

    private static final String LEAVE_ADAPTER = "\ncd /\n";

    private final WildFly wildFly = new WildFly();

    @Override
    Set<ProbeBean> beans() {
        Set<ProbeBean> beans = ProbeBean.portable();
        beans.remove(ProbeBean.UNRESOLVED);
        return beans;
    }

    @Override
    boolean overridesDefinitions() {
        return true;
    }

    @Override
    void install(Site site) throws IOException {
        String resources = properties(".", ProbeResource.ADAPTER)
                + ProbeResource.ALL.stream().map(WildFlyApplicationsIT::add).collect(Collectors.joining());
        String commands = backend.setup("wildfly.cli")
                .replace(LEAVE_ADAPTER, "\n" + backend.localize(resources) + LEAVE_ADAPTER)
                + "/subsystem=ejb3:write-attribute(name=default-resource-adapter-name, value=backstop.rar)\n"
                + Stream.concat(beans().stream().map(ProbeBean::archive), Stream.of("probe.war", "websphere.war"))
                        .map("try\ndeploy %1$s\ncatch\necho refused: %1$s\nend-try\n"::formatted)
                        .collect(Collectors.joining());
        server = wildFly.launch(site);
        wildFly.configure(site, site.write(commands, "setup.cli"));
    }

    private static String add(ProbeResource resource) {
        String path = (resource.isFactory() ? "./connection-definitions=" : "./admin-objects=") + resource.name();
        String type = (resource.isFactory() ? "outbound.BackstopManaged" : "Backstop") + resource.type();
        String options = (resource.isFactory() ? ", security-application=true" : "")
                + (resource.name().equals("untracked") ? ", tracking=false" : "");
        return "%s:add(jndi-name=java:/jms/%s, class-name=io.github.backstop.ra.%s%s)\n"
                .formatted(path, resource.name(), type, options) + properties(path, resource.properties());
    }

    private static String properties(String path, String pairs) {
        return ProbeResource.format(pairs, path + "/config-properties=%s:add(value=\"%s\")\n", "");
    }

    @Override
    int httpPort() {
        return wildFly.httpPort();
    }
}
