<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
  <message-driven name="ReturnBean">
    <jca-adapter activation-spec-binding-name="eis/Returns"/>
    <resource-ref name="jms/factory" binding-name="jms/OrdersQCF">
      <authentication-alias name="node1/returns"/>
    </resource-ref>
    <resource-env-ref name="jms/answers" binding-name="jms/OrderReplies"/>
  </message-driven>
</ejb-jar-bnd>
