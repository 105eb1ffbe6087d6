// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.migration.cell.Descriptor;
import io.github.backstop.migration.cell.ModuleConfig;
import io.github.backstop.migration.plan.ApplicationPlan;
import io.github.backstop.migration.plan.ApplicationPlan.ModulePlan;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * Edits WebSphere's binding files, which Liberty reads too. A listener port becomes an activation specification, and
 * an authentication alias the factory that has its user. Everything else stays.
 */
final class LibertyBindings {
    private final ModuleConfig module;
    private final BeanDescriptors beans;
    private final Map<String, String> specifications = new HashMap<>();
    private final Map<List<String>, String> factories = new HashMap<>();

    LibertyBindings(ModulePlan plan, BeanDescriptors beans) {
        this.beans = beans;
        module = plan.module();
        beans.listeners().forEach(bean -> specifications.put(bean.bean(), LibertyServer.specificationId(bean)));
        plan.references().stream().filter(bound -> bound.target() == ApplicationPlan.Target.FACTORY).forEach(bound ->
                factories.put(List.of(bound.reference().jndiName(), bound.reference().alias()), bound.jndiName()));
    }

    /** Returns the edited files by name. */
    Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (Map.Entry<String, Descriptor> file : module.bindings().entrySet()) {
            files.put(file.getKey(), rewrite(file.getValue()));
        }
        return files;
    }

    private String rewrite(Descriptor file) throws IOException {
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
            parsers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            parsers.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            Element root = parsers.newDocumentBuilder().parse(file.open()).getDocumentElement();
            edit(root);
            Transformer serializer = TransformerFactory.newDefaultInstance().newTransformer();
            serializer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            StringWriter text = new StringWriter();
            serializer.transform(new DOMSource(root), new StreamResult(text));
            return text + "\n";
        } catch (ParserConfigurationException | SAXException | TransformerException e) {
            throw new IOException(file.source() + ": " + e.getMessage(), e);
        }
    }

    private void edit(Element element) {
        switch (element.getLocalName()) {
            case "message-driven" -> bean(element);
            case "ejbBindings" -> xmiBean(element);
            case "resource-ref" -> reference(element, "binding-name", "authentication-alias", "name");
            case "resRefBindings" -> reference(element, "jndiName", "properties", "value");
            // these hold a password, and the report names them
            case "default-auth", "defaultAuth" -> element.getParentNode().removeChild(element);
            default -> { }
        }
        children(element, ".*").forEach(this::edit);
    }

    private void bean(Element bean) {
        String name = bean.getAttribute("name").strip();
        if (!specifications.containsKey(name)) {
            return;
        }
        List<Element> old = children(bean, "listener-port|jca-adapter");
        Element adapter = bean.getOwnerDocument().createElementNS(bean.getNamespaceURI(), "jca-adapter");
        bind(name, adapter, "activation-spec-binding-name", "destination-binding-name");
        bean.insertBefore(adapter, old.isEmpty() ? bean.getFirstChild() : old.get(0));
        old.forEach(bean::removeChild);
    }

    private void xmiBean(Element bean) {
        children(bean, "enterpriseBean").stream().findFirst()
                .map(link -> module.beanIds().get(link.getAttribute("href").strip().replaceFirst(".*#", "")))
                .filter(specifications::containsKey).ifPresent(name -> {
                    List.of("listenerInputPortName", "destinationJndiName", "activationSpecAuthAlias")
                            .forEach(bean::removeAttribute);
                    bind(name, bean, "activationSpecJndiName", "destinationJndiName");
                });
    }

    /** Liberty waits for the destination that a bean names, unless the binding names another. */
    private void bind(String bean, Element binding, String specification, String destination) {
        binding.setAttribute(specification, specifications.get(bean));
        beans.overridingDestination(bean).map(Dialect::text)
                .ifPresent(jndiName -> binding.setAttribute(destination, jndiName));
    }

    private void reference(Element reference, String target, String aliasElement, String aliasAttribute) {
        String resource = reference.getAttribute(target).strip();
        for (Element alias : children(reference, aliasElement)) {
            String factory = factories.get(List.of(resource, alias.getAttribute(aliasAttribute).strip()));
            if (factory != null) {
                reference.setAttribute(target, Dialect.text(factory));
                reference.removeAttribute("loginConfigurationName");
                reference.removeChild(alias);
            }
        }
    }

    private static List<Element> children(Element parent, String names) {
        List<Element> children = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getLocalName().matches(names)) {
                children.add(child);
            }
        }
        return children;
    }
}
