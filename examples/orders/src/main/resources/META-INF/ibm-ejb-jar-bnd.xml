<!-- SPDX-License-Identifier: Apache-2.0 -->
<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
  <message-driven name="OrderBean">
    <!-- On traditional WebSphere this line names the listener port. -->
    <jca-adapter activation-spec-binding-name="eis/Orders"/>
    <resource-ref name="jms/QCF" binding-name="jms/OrdersQCF"/>
    <resource-ref name="jdbc/Database" binding-name="jdbc/Orders"/>
    <resource-env-ref name="jms/ReplyQueue" binding-name="jms/OrderReplies"/>
  </message-driven>
</ejb-jar-bnd>
