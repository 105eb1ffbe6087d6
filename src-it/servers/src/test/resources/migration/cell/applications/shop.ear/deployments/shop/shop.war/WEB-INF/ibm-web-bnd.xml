<web-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
  <virtual-host name="default_host"/>
  <resource-ref name="jms/factory" binding-name="jms/OrdersQCF"/>
  <message-destination-ref name="jms/answers" binding-name="jms/OrderReplies"/>
</web-bnd>
