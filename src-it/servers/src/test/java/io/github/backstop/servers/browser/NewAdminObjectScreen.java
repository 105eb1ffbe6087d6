// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Resources, Connectors, Admin Object Resources, New, in Payara's admin console. */
record NewAdminObjectScreen(Browser browser, int adminPort, Path screenshots) {

    /**
     * Fills in properties that the page offers for the type, leaves the others as offered, and saves.
     *
     * @return the rows as they were offered, each as name=value
     */
    List<String> create(String jndiName, String type, Map<String, String> properties) throws Exception {
        String console = "http://127.0.0.1:" + adminPort;
        browser.visit(console + "/common/index.jsf");
        browser.awaitTrue("the console's first page", "return document.getElementById('treeForm') !== null");
        browser.resize(1440, 1640); // for a picture of all rows
        browser.visit(console + "/jca/adminObjectNew.jsf");
        try {
            choose("resAdaptorProp", "backstop");
            choose("resTypeProp", type);
            List<?> offered = (List<?>) browser.run("""
                    return [...document.querySelectorAll('[id*=basicTable] tr')]
                        .map(row => row.querySelectorAll('input[type=text]')).filter(fields => fields.length > 1)
                        .map(fields => fields[0].value + '=' + fields[1].value);""");
            for (Map.Entry<String, String> property : properties.entrySet()) {
                browser.awaitTrue("the property " + property.getKey(), """
                        const name = [...document.querySelectorAll('input[type=text]')]
                            .find(e => e.value.toLowerCase() === arguments[0].toLowerCase());
                        name.closest('tr').querySelectorAll('input[type=text]')[1].value = arguments[1];
                        return true;""", property.getKey(), property.getValue());
            }
            browser.run("document.querySelector('input[id*=nameNew]').value = arguments[0]", jndiName);
            browser.photograph(screenshots.resolve("form-" + jndiName.replace('/', '-') + ".png"));
            browser.run("document.querySelector('input[id$=newButton]').click()");
            browser.awaitTrue(jndiName + " in the list", "return document.title === 'Admin Object Resources'"
                    + " && document.getElementById('propertyForm').innerText.includes(arguments[0])", jndiName);
            enable(console + "/jca/adminObjectEdit.jsf?name=" + jndiName);
            return offered.stream().map(String::valueOf).toList();
        } finally {
            browser.photograph(screenshots.resolve("new-admin-object.png"));
            browser.resize(1440, 900);
        }
    }

    /** Payara creates the object disabled if a choice has reloaded the form. */
    private void enable(String editPage) throws Exception {
        browser.visit(editPage);
        browser.awaitTrue("the object's page", """
                document.querySelector('input[type=checkbox][id$=enabled]').checked = true;
                document.querySelector('input[id$=saveButton]').click();
                return true;""");
        browser.awaitTrue("the object to be saved", "return /successfully saved/i.test(document.body.innerText)");
    }

    /** A new choice submits the form, so this waits for the list that replaces the changed one. */
    private void choose(String list, String option) {
        browser.awaitTrue(option + " to be chosen", """
                const list = document.querySelector('select[id*=' + arguments[0] + ']');
                if (list.submitted || document.readyState !== 'complete') return false;
                if (list.value === arguments[1]) return true;
                list.submitted = true;
                list.value = arguments[1];
                list.dispatchEvent(new Event('change', {bubbles: true}));
                return false;""", list, option);
    }
}
