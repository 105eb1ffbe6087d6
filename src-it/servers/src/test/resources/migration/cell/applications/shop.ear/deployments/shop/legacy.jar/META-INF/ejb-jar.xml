<!DOCTYPE ejb-jar PUBLIC "-//Sun Microsystems, Inc.//DTD Enterprise JavaBeans 2.0//EN"
    "http://java.sun.com/dtd/ejb-jar_2_0.dtd">
<ejb-jar id="ejb-jar_ID">
  <enterprise-beans>
    <message-driven id="Bean_1">
      <ejb-name>LegacyBean</ejb-name>
      <ejb-class>com.example.orders.OrderBean</ejb-class>
      <transaction-type>Container</transaction-type>
      <message-selector>JMSPriority = 4</message-selector>
      <message-driven-destination><destination-type>javax.jms.Queue</destination-type></message-driven-destination>
      <resource-ref id="Ref_1">
        <res-ref-name>jms/QCF</res-ref-name>
        <res-type>javax.jms.QueueConnectionFactory</res-type>
        <res-auth>Application</res-auth>
      </resource-ref>
      <resource-ref id="Ref_2">
        <res-ref-name>jdbc/Database</res-ref-name>
        <res-type>javax.sql.DataSource</res-type>
        <res-auth>Container</res-auth>
      </resource-ref>
      <resource-env-ref id="Ref_3">
        <resource-env-ref-name>jms/ReplyQueue</resource-env-ref-name>
        <resource-env-ref-type>javax.jms.Queue</resource-env-ref-type>
      </resource-env-ref>
    </message-driven>
  </enterprise-beans>
</ejb-jar>
