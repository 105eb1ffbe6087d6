<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE ejb-jar PUBLIC "-//Sun Microsystems, Inc.//DTD Enterprise JavaBeans 2.0//EN" "http://java.sun.com/dtd/ejb-jar_2_0.dtd">
<ejb-jar id="ejb-jar_ID">
  <display-name>orders-ejb</display-name>
  <enterprise-beans>
    <session id="Session_1"><ejb-name>Stock</ejb-name></session>
    <message-driven id="MessageDriven_1">
      <ejb-name>OrderBean</ejb-name>
      <ejb-class>shop.OrderBean</ejb-class>
      <transaction-type>Container</transaction-type>
      <message-driven-destination><destination-type>javax.jms.Queue</destination-type></message-driven-destination>
    </message-driven>
    <message-driven id="MessageDriven_2">
      <ejb-name>PriceBean</ejb-name>
      <ejb-class>shop.PriceBean</ejb-class>
      <transaction-type>Container</transaction-type>
      <message-driven-destination><destination-type>javax.jms.Topic</destination-type><subscription-durability>Durable</subscription-durability></message-driven-destination>
    </message-driven>
    <message-driven id="MessageDriven_3">
      <ejb-name>ReturnBean</ejb-name>
      <ejb-class>shop.ReturnBean</ejb-class>
      <transaction-type>Container</transaction-type>
    </message-driven>
  </enterprise-beans>
</ejb-jar>
