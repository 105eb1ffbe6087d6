<?xml version="1.0" encoding="UTF-8"?>
<!-- What the production guide of 0.14.0 left for a new bean, without the subsystems that Backstop does not read. -->
<server xmlns="urn:jboss:domain:community:20.0">
    <management>
        <management-interfaces>
            <http-interface><socket-binding http="management-http"/></http-interface>
        </management-interfaces>
    </management>
    <profile>
        <subsystem xmlns="urn:jboss:domain:datasources:7.2">
            <datasources>
                <xa-datasource jndi-name="java:/jdbc/shop" pool-name="shop">
                    <xa-datasource-property name="ServerName">
                        ${env.DB_HOST}
                    </xa-datasource-property>
                    <xa-datasource-property name="SocketTimeout">
                        60
                    </xa-datasource-property>
                    <xa-datasource-class>io.github.backstop.postgresql.BackstopXADataSource</xa-datasource-class>
                    <driver>postgresql</driver>
                    <security user-name="${env.DB_USER}" password="${env.DB_PASSWORD}"/>
                    <validation>
                        <check-valid-connection-sql>select 1</check-valid-connection-sql>
                        <validate-on-match>true</validate-on-match>
                    </validation>
                </xa-datasource>
                <drivers>
                    <driver name="h2" module="com.h2database.h2"/>
                    <driver name="postgresql" module="backstop.postgresql"/>
                </drivers>
            </datasources>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:resource-adapters:7.1">
            <resource-adapters>
                <resource-adapter id="backstop">
                    <archive>
                        backstop.rar
                    </archive>
                    <config-property name="profile">production</config-property>
                    <config-property name="userName">${env.MQ_USER}</config-property>
                    <config-property name="password">${env.MQ_PASSWORD}</config-property>
                    <transaction-support>XATransaction</transaction-support>
                    <connection-definitions>
                        <connection-definition class-name="io.github.backstop.ra.outbound.BackstopManagedConnectionFactory" jndi-name="java:/jms/backstop" pool-name="backstop" use-ccm="false">
                            <recovery>
                                <recover-credential user-name="${env.MQ_USER}" password="${env.MQ_PASSWORD}"/>
                            </recovery>
                        </connection-definition>
                    </connection-definitions>
                    <admin-objects>
                        <admin-object class-name="io.github.backstop.ra.BackstopQueue" jndi-name="java:/jms/orders" pool-name="Orders">
                            <config-property name="baseQueueName">ORDERS</config-property>
                        </admin-object>
                        <admin-object class-name="io.github.backstop.ra.ListenerPortSettings" jndi-name="java:/lp/orders" pool-name="OrderPort">
                            <config-property name="listenerPort">LP.ORDERS</config-property>
                            <config-property name="destinationLookup">java:/jms/orders</config-property>
                            <config-property name="maximumSessions">1</config-property>
                        </admin-object>
                    </admin-objects>
                </resource-adapter>
            </resource-adapters>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:transactions:6.0">
            <core-environment node-identifier="${jboss.tx.node.id:1}"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:undertow:community:14.0">
            <server name="default-server"><http-listener name="default" socket-binding="http"/></server>
        </subsystem>
    </profile>
    <interfaces>
        <interface name="management"><inet-address value="${jboss.bind.address.management:127.0.0.1}"/></interface>
        <interface name="public"><inet-address value="${jboss.bind.address:127.0.0.1}"/></interface>
    </interfaces>
    <socket-binding-group name="standard-sockets" default-interface="public" port-offset="${jboss.socket.binding.port-offset:0}">
        <socket-binding name="http" port="${jboss.http.port:8080}"/>
        <socket-binding name="management-http" interface="management" port="${jboss.management.http.port:9990}"/>
    </socket-binding-group>
    <deployments>
        <deployment name="backstop.rar" runtime-name="backstop.rar">
            <content sha1="be68ed2730451c54aecc49b8147d63e710bfef3b"/>
        </deployment>
        <deployment name="sample.jar" runtime-name="sample.jar">
            <content sha1="441fa342fedee1c150a74a19ecd1a149ae139cba"/>
        </deployment>
    </deployments>
</server>
