<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
  <message-driven name="OrderBean">
    <listener-port name="OrderPort"/>
    <resource-ref name="jms/QCF" binding-name="jms/OrdersQCF"/>
    <resource-ref name="jdbc/Database" binding-name="jdbc/Orders"/>
    <resource-env-ref name="jms/ReplyQueue" binding-name="jms/OrderReplies"/>
  </message-driven>
</ejb-jar-bnd>
