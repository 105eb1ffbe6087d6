<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE payara-web-app PUBLIC "-//Payara.fish//DTD Payara Server 4 Servlet 3.0//EN"
  "https://docs.payara.fish/schemas/payara-web-app_4.dtd">
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Payara reads this file, and GlassFish glassfish-web.xml. -->
<payara-web-app error-url="">
  <context-root>/backstop</context-root>
  <security-role-mapping>
    <role-name>backstop-viewer</role-name>
    <group-name>backstop-viewer</group-name>
  </security-role-mapping>
  <security-role-mapping>
    <role-name>backstop-operator</role-name>
    <group-name>backstop-operator</group-name>
  </security-role-mapping>
</payara-web-app>
