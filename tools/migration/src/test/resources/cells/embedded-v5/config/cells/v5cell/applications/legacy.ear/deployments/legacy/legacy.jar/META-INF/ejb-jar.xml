<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE ejb-jar PUBLIC "-//Sun Microsystems, Inc.//DTD Enterprise JavaBeans 2.0//EN" "http://java.sun.com/dtd/ejb-jar_2_0.dtd">
<ejb-jar id="ejb-jar_ID"><enterprise-beans><message-driven id="MessageDriven_1"><ejb-name>LegacyBean</ejb-name><ejb-class>legacy.Bean</ejb-class><transaction-type>Container</transaction-type></message-driven></enterprise-beans></ejb-jar>
