<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<application xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/application_10.xsd"
             version="10">
  <application-name>backstop-demo</application-name>
  <display-name>Backstop, with sample beans</display-name>
  <initialize-in-order>true</initialize-in-order>
  <module>
    <connector>backstop.rar</connector>
  </module>
  <module>
    <ejb>backstop-demo-beans.jar</ejb>
  </module>
  <module>
    <web>
      <web-uri>backstop-console.war</web-uri>
      <context-root>/backstop</context-root>
    </web>
  </module>
  <library-directory>lib</library-directory>
</application>
