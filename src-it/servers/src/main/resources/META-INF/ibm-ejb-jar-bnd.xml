<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.2">
  <message-driven name="ShipmentBean">
    <resource-ref name="jms/backstop" binding-name="jms/backstop"/>
  </message-driven>
</ejb-jar-bnd>
