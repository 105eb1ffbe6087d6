<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<arquillian xmlns="http://jboss.org/schema/arquillian" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <container qualifier="payara-embedded" default="true">
    <configuration>
      <!-- the demo's: loopback only, no cluster, no broker -->
      <property name="configurationXml">target/server/domain.xml</property>
    </configuration>
  </container>
</arquillian>
