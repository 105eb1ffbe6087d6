<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
  <message-driven name="BookingBean">
    <listener-port name="OrderPort"/>
    <resource-ref name="jms/cf" binding-name="jms/cf"/>
    <message-destination-ref name="jms/replies" binding-name="jms/replies"/>
  </message-driven>
  <message-driven name="PayingBean">
    <listener-port name="PaymentPort"/>
    <resource-ref name="jdbc/shop" binding-name="jdbc/shop"/>
  </message-driven>
  <message-driven name="PricingBean">
    <listener-port name="PricePort"/>
    <resource-ref name="jdbc/shop" binding-name="jdbc/shop"/>
  </message-driven>
</ejb-jar-bnd>
