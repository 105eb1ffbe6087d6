<?xml version="1.0" encoding="UTF-8"?>
<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://websphere.ibm.com/xml/ns/javaee http://websphere.ibm.com/xml/ns/javaee/ibm-ejb-jar-bnd_1_0.xsd" version="1.0">
  <message-driven name="InvoiceBean">
    <listener-port name="InvoiceLP"/>
  </message-driven>
  <message-driven name="ReminderBean">
    <jca-adapter activation-spec-binding-name="jms/ReminderAS" destination-binding-name="jms/Reminders"/>
  </message-driven>
</ejb-jar-bnd>
