// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.Deployment;
import io.github.backstop.description.archive.Descriptor;
import io.github.backstop.description.archive.Secrets;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.archive.XmlFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;

/** Reads an application's directory in the cell, such as {@code applications/shop.ear}. */
final class DeploymentReader {
    private static final int DEEPEST = 8;

    private final Map<String, Map<String, Descriptor>> descriptors = new TreeMap<>();
    private final List<String> targets = new ArrayList<>();
    private final Map<String, List<String>> moduleTargets = new HashMap<>();
    private final List<Resource> resources = new ArrayList<>();
    private boolean archiveWins;

    DeploymentReader(Path cell, Path application) throws UnreadableInputException {
        for (Path file : CellDirectory.files(application, DEEPEST).toList()) {
            String path = application.relativize(file).toString().replace('\\', '/');
            Matcher descriptor = Descriptor.PATH.matcher(path);
            if (path.matches("(deployments/[^/]+/)?deployment\\.xml")) {
                targets(XmlFile.read(cell, file));
            } else if (path.matches("(deployments/[^/]+/)?resources\\.xml")) {
                resources.addAll(ResourceReader.read(XmlFile.read(cell, file)));
                resources.forEach(resource -> Secrets.hideResolved(resource.values()));
            } else if (descriptor.matches() && descriptor.group(1) != null && !descriptor.group(1).contains("-INF/")) {
                descriptors.computeIfAbsent(descriptor.group(1).replaceFirst("^deployments/([^/]+/)?", ""),
                        module -> new LinkedHashMap<>()).put(descriptor.group(2), Descriptor.read(cell, file));
            }
        }
    }

    private void targets(XmlElement deployment) {
        Map<String, String> byId = new HashMap<>();
        deployment.descendants("deploymentTargets").forEach(target -> {
            String path = (target.get("nodeName").isEmpty() ? "" : target.get("nodeName") + "/") + target.get("name");
            byId.put(target.get("xmi:id"), path);
            targets.add(path);
        });
        deployment.descendants("modules").forEach(module -> moduleTargets.put(module.get("uri"),
                module.children("targetMappings").map(mapping -> byId.get(mapping.get("target")))
                        .filter(Objects::nonNull).toList()));
        archiveWins = deployment.descendants("deployedObject")
                .anyMatch(object -> object.get("useMetadataFromBinaries").equals("true"));
    }

    Deployment deployment() {
        return new Deployment(descriptors, targets, moduleTargets, archiveWins);
    }

    List<Resource> resources() {
        return resources;
    }
}
