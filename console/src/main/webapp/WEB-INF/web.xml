<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd"
         version="6.0">
  <display-name>Backstop console</display-name>

  <filter>
    <filter-name>request-encoding</filter-name>
    <filter-class>io.github.backstop.console.web.RequestEncodingFilter</filter-class>
  </filter>
  <filter>
    <filter-name>security-headers</filter-name>
    <filter-class>io.github.backstop.console.security.SecurityHeaders</filter-class>
  </filter>
  <filter>
    <filter-name>login</filter-name>
    <filter-class>io.github.backstop.console.security.LoginFilter</filter-class>
  </filter>
  <filter>
    <filter-name>port-roles</filter-name>
    <filter-class>io.github.backstop.console.pages.PagePortFilter</filter-class>
  </filter>
  <filter>
    <filter-name>fail-closed</filter-name>
    <filter-class>io.github.backstop.console.access.FailClosedFilter</filter-class>
  </filter>
  <!-- in this order -->
  <filter-mapping>
    <filter-name>request-encoding</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
  <filter-mapping>
    <filter-name>security-headers</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
  <filter-mapping>
    <filter-name>login</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
  <filter-mapping>
    <filter-name>port-roles</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
  <filter-mapping>
    <filter-name>fail-closed</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>

  <error-page>
    <error-code>404</error-code>
    <location>/not-found</location>
  </error-page>

  <!-- The console keeps nothing here, but a server may begin a session for its own record of a login. -->
  <session-config>
    <session-timeout>30</session-timeout>
    <cookie-config>
      <name>BACKSTOP_SERVER</name>
      <http-only>true</http-only>
    </cookie-config>
    <tracking-mode>COOKIE</tracking-mode>
  </session-config>

  <!-- mapped to groups by the server; on Payara in glassfish-web.xml -->
  <security-role>
    <description>May look: states, settings, history, messages without their bodies.</description>
    <role-name>backstop-viewer</role-name>
  </security-role>
  <security-role>
    <description>May look at everything, and act.</description>
    <role-name>backstop-operator</role-name>
  </security-role>
</web-app>
