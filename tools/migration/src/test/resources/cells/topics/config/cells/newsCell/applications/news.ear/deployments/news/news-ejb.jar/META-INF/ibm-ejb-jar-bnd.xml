<?xml version="1.0" encoding="UTF-8"?>
<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" version="1.0">
  <message-driven name="NewsBean"><listener-port name="NewsLP"/></message-driven>
  <message-driven name="NewsLogBean"><listener-port name="NewsLP"/></message-driven>
  <message-driven name="RatesBean"><listener-port name="RatesLP"/></message-driven>
</ejb-jar-bnd>
