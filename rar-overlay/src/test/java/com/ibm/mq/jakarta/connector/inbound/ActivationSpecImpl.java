// SPDX-License-Identifier: Apache-2.0
package com.ibm.mq.jakarta.connector.inbound;

import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ResourceAdapter;

/** A stand-in, written for Backstop's tests, with the public class and property names of IBM's specification. */
public class ActivationSpecImpl implements ActivationSpec {
    private ResourceAdapter adapter;
    private String hostName = "localhost";
    private String port = "1414";
    private String channel = "SYSTEM.DEF.SVRCONN";
    private String queueManager = "";
    private String sslCipherSuite;
    private String sslSocketFactory;
    private String destination;
    private String destinationType;
    private String destinationLookup;
    private boolean useJNDI;
    private int maxPoolDepth = 10;
    private int maxSequentialDeliveryFailures = -1;
    private String messageRetention = "true";
    private String connectionNameList;
    private String userName;
    private String password;
    private String messageSelector;
    private int startTimeout = 10_000;
    private String clientId;
    private String connectionFactoryLookup;
    private String subscriptionName;
    private String subscriptionDurability = "NonDurable";

    public String getHostName() {
        return hostName;
    }

    public void setHostName(String value) {
        hostName = value;
    }

    public String getPort() {
        return port;
    }

    public void setPort(String value) {
        port = value;
    }

    public String getChannel() {
        return channel;
    }

    public void setChannel(String value) {
        channel = value;
    }

    public String getQueueManager() {
        return queueManager;
    }

    public void setQueueManager(String value) {
        queueManager = value;
    }

    public String getSslCipherSuite() {
        return sslCipherSuite;
    }

    public void setSslCipherSuite(String value) {
        sslCipherSuite = value;
    }

    public String getSslSocketFactory() {
        return sslSocketFactory;
    }

    public void setSslSocketFactory(String value) {
        sslSocketFactory = value;
    }

    public String getDestination() {
        return destination;
    }

    public void setDestination(String value) {
        destination = value;
    }

    public String getDestinationType() {
        return destinationType;
    }

    public void setDestinationType(String value) {
        destinationType = value;
    }

    public String getDestinationLookup() {
        return destinationLookup;
    }

    public void setDestinationLookup(String value) {
        destinationLookup = value;
    }

    public boolean getUseJNDI() {
        return useJNDI;
    }

    public void setUseJNDI(boolean value) {
        useJNDI = value;
    }

    public int getMaxPoolDepth() {
        return maxPoolDepth;
    }

    public void setMaxPoolDepth(int value) {
        maxPoolDepth = value;
    }

    public int getMaxSequentialDeliveryFailures() {
        return maxSequentialDeliveryFailures;
    }

    public void setMaxSequentialDeliveryFailures(int value) {
        maxSequentialDeliveryFailures = value;
    }

    public String getMessageRetention() {
        return messageRetention;
    }

    public void setMessageRetention(String value) {
        messageRetention = value;
    }

    public String getConnectionNameList() {
        return connectionNameList;
    }

    public void setConnectionNameList(String value) {
        connectionNameList = value;
    }

    public String getUserName() {
        return userName;
    }

    public void setUserName(String value) {
        userName = value;
    }

    public String getPassword() {
        return password;
    }

    public void setPassword(String value) {
        password = value;
    }

    public String getMessageSelector() {
        return messageSelector;
    }

    public void setMessageSelector(String value) {
        messageSelector = value;
    }

    public int getStartTimeout() {
        return startTimeout;
    }

    public void setStartTimeout(int value) {
        startTimeout = value;
    }

    public String getClientId() {
        return clientId;
    }

    public void setClientId(String value) {
        clientId = value;
    }

    public String getConnectionFactoryLookup() {
        return connectionFactoryLookup;
    }

    public void setConnectionFactoryLookup(String value) {
        connectionFactoryLookup = value;
    }

    public String getSubscriptionName() {
        return subscriptionName;
    }

    public void setSubscriptionName(String value) {
        subscriptionName = value;
    }

    public String getSubscriptionDurability() {
        return subscriptionDurability;
    }

    public void setSubscriptionDurability(String value) {
        subscriptionDurability = value;
    }

    @Override
    public void validate() throws jakarta.resource.spi.InvalidPropertyException {
        if (destination == null && destinationLookup == null) {
            throw new jakarta.resource.spi.InvalidPropertyException("no destination");
        }
    }

    @Override
    public ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter value) {
        adapter = value;
    }
}
