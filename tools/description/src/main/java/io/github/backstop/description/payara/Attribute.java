// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import java.util.List;

/** An attribute of a resource in domain.xml, with the option of asadmin that sets it at the creation. */
enum Attribute {
    POOL_ADAPTER("resource-adapter-name", "--raname", ""),
    OBJECT_ADAPTER("res-adapter", "--raname", ""),
    CONNECTION_DEFINITION("connection-definition-name", "--connectiondefinition", ""),
    TRANSACTION_SUPPORT("transaction-support", "--transactionsupport", ""),
    CONNECTOR_POOL("pool-name", "--poolname", ""),
    JDBC_POOL("pool-name", "--connectionpoolid", ""),
    RESOURCE_TYPE("res-type", "--restype", ""),
    OBJECT_CLASS("class-name", "--classname", ""),
    FACTORY_CLASS("factory-class", "--factoryclass", ""),
    DATA_SOURCE_CLASS("datasource-classname", "--datasourceclassname", ""),
    STEADY_SIZE("steady-pool-size", "--steadypoolsize", "8"),
    MAXIMUM_SIZE("max-pool-size", "--maxpoolsize", "32"),
    VALIDATES("is-connection-validation-required", "--isconnectvalidatereq", "false"),
    VALIDATION_METHOD("connection-validation-method", "--validationmethod", "table"),
    VALIDATION_TABLE("validation-table-name", "--validationtablename", ""),
    ISOLATION("transaction-isolation-level", "--isolationlevel", "");

    final String xmlName;
    /** Payara leaves this value out of domain.xml. */
    final String defaultValue;
    private final String option;

    Attribute(String xmlName, String option, String defaultValue) {
        this.xmlName = xmlName;
        this.option = option;
        this.defaultValue = defaultValue;
    }

    List<String> option(String value) {
        return this == VALIDATES ? List.of(option + "=" + value) : List.of(option, value);
    }
}
