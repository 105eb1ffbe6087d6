// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Dependency;
import org.cyclonedx.model.Evidence;
import org.cyclonedx.model.ExternalReference;
import org.cyclonedx.model.Hash;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.Metadata;
import org.cyclonedx.model.component.evidence.Occurrence;
import org.cyclonedx.model.license.Expression;

/** An inventory in the CycloneDX format. */
final class Sbom {

    private Sbom() { }

    static String json(String name, String version, Instant time, List<Part> parts) throws GeneratorException {
        Component product = new Component();
        product.setType(Component.Type.APPLICATION);
        product.setGroup(Terms.OWN.group());
        product.setName(name);
        product.setVersion(version);
        product.setBomRef(name);
        product.setLicenses(licence(Terms.OWN));
        Metadata metadata = new Metadata();
        metadata.setTimestamp(Date.from(time));
        metadata.setComponent(product);

        Bom bom = new Bom();
        bom.setMetadata(metadata);
        bom.addDependency(contains(name, parts.stream().filter(part -> !part.hashes().isEmpty()).map(Part::purl)
                .toList()));
        for (Part part : parts) {
            bom.addComponent(component(part));
            bom.addDependency(contains(part.purl(), part.shaded()));
        }
        // derived from the content, so that two builds of a commit agree
        String content = name + parts.stream().map(part -> part.purl() + part.hashes()).toList();
        bom.setSerialNumber("urn:uuid:" + UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8)));
        return BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString(true).replace("\r\n", "\n") + "\n";
    }

    private static Dependency contains(String container, Collection<String> parts) {
        Dependency dependency = new Dependency(container);
        parts.forEach(part -> dependency.addDependency(new Dependency(part)));
        return dependency;
    }

    private static Component component(Part part) {
        Component component = new Component();
        component.setType(Component.Type.LIBRARY);
        component.setGroup(part.terms().group());
        component.setName(part.artifact());
        component.setVersion(part.version());
        component.setPurl(part.purl());
        component.setBomRef(part.purl());
        component.setLicenses(licence(part.terms()));
        // Backstop's own jars differ between the editions
        if (part.hashes().size() == 1) {
            component.addHash(new Hash(Hash.Algorithm.SHA_256, part.hashes().first()));
        }
        if (!part.isOwn()) {
            ExternalReference project = new ExternalReference();
            project.setType(ExternalReference.Type.WEBSITE);
            project.setUrl(part.terms().project());
            component.addExternalReference(project);
        }
        Evidence evidence = new Evidence();
        for (String place : part.places()) {
            Occurrence occurrence = new Occurrence();
            occurrence.setLocation(place);
            evidence.addOccurrence(occurrence);
        }
        component.setEvidence(evidence);
        return component;
    }

    private static LicenseChoice licence(Terms terms) {
        LicenseChoice choice = new LicenseChoice();
        License licence = new License();
        if (terms.spdxIds().size() > 1) {
            choice.addExpression(new Expression(terms.licence()));
            return choice;
        } else if (terms.isSpdx()) {
            licence.setId(terms.licence());
        } else {
            String[] nameAndAddress = terms.licence().split(" <|>", -1);
            licence.setName(nameAndAddress[0]);
            licence.setUrl(nameAndAddress[1]);
        }
        choice.addLicense(licence);
        return choice;
    }
}
