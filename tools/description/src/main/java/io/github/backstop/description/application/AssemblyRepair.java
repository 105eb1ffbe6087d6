// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.w3c.dom.Element;

/** Corrects the permissions and transaction attributes in an ejb-jar.xml that WebSphere accepts and Payara refuses. */
final class AssemblyRepair {
    private final Element root;
    private final List<String> repairs = new ArrayList<>();

    private AssemblyRepair(Element root) {
        this.root = root;
    }

    /**
     * Repairs the document in place, and returns what was done.
     *
     * @param complete whether the module cannot have other beans than these
     */
    static List<String> apply(Element ejbJar, List<EnterpriseBean> beans, boolean complete) {
        AssemblyRepair repair = new AssemblyRepair(ejbJar);
        Set<String> names = beans.stream().map(EnterpriseBean::name).collect(Collectors.toSet());
        repair.removeMethods(".*", name -> complete && !names.contains(name)).forEach(name ->
                repair.repairs.add("removed the methods of " + name + ", a bean that the module does not have"));
        for (EnterpriseBean bean : beans) {
            if (bean.managesTransactions() && !repair.removeMethods("container-transaction", bean.name()::equals)
                    .isEmpty()) {
                repair.repairs.add("removed the transaction attributes of " + bean.name()
                        + ", which manages its own transactions");
            }
            if (bean.declaration().isEmpty() && repair.hasPermissions(bean.name())) {
                repair.declare(bean);
            }
        }
        return repair.repairs;
    }

    private List<Element> rules(String names) {
        return XmlDocuments.children(root, "assembly-descriptor").stream()
                .flatMap(assembly -> XmlDocuments.children(assembly, names).stream()).toList();
    }

    private static String beanOf(Element method) {
        return DescriptorRepair.text(method, "ejb-name");
    }

    /** Removes some beans' methods from these rules, and returns the beans that had any. */
    private Set<String> removeMethods(String rules, Predicate<String> ofBean) {
        Set<String> beans = new TreeSet<>();
        for (Element rule : rules(rules)) {
            List<Element> methods = XmlDocuments.children(rule, "method");
            List<Element> removed = methods.stream().filter(method -> ofBean.test(beanOf(method))).toList();
            removed.forEach(method -> beans.add(beanOf(method)));
            removed.forEach(rule::removeChild);
            if (!removed.isEmpty() && removed.size() == methods.size()) {
                rule.getParentNode().removeChild(rule);
            }
        }
        return beans;
    }

    private boolean hasPermissions(String bean) {
        return rules("method-permission|exclude-list").stream()
                .flatMap(rule -> XmlDocuments.children(rule, "method").stream())
                .anyMatch(method -> beanOf(method).equals(bean));
    }

    /** Payara resolves permissions while it reads the descriptor, before it has seen any annotation. */
    private void declare(EnterpriseBean bean) {
        if (XmlDocuments.children(root, "enterprise-beans").isEmpty()) {
            root.insertBefore(XmlDocuments.append(root, "enterprise-beans"),
                    XmlDocuments.children(root, "interceptors|relationships|assembly-descriptor").get(0));
        }
        Element declaration = XmlDocuments.append(XmlDocuments.children(root, "enterprise-beans").get(0), bean.type());
        XmlDocuments.append(declaration, "ejb-name").setTextContent(bean.name());
        repairs.add("declared the annotated bean " + bean.name() + ", which has permissions here");
    }
}
