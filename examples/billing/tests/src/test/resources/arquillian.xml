<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<arquillian xmlns="http://jboss.org/schema/arquillian">
  <container qualifier="payara" default="true">
    <configuration>
      <property name="configurationXml">test-classes/domain.xml</property>
    </configuration>
  </container>
</arquillian>
