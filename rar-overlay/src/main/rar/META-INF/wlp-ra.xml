<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- With two types of adminObject, Liberty would give both a suffix. The first must stay properties.backstop. -->
<connector xmlns="http://websphere.ibm.com/xml/ns/javaee">
  <resourceadapter>
    <adminobject adminobject-interface="io.github.backstop.ra.ListenerPortSettings"
                 adminobject-class="io.github.backstop.ra.ListenerPortSettings" aliasSuffix=""/>
    <adminobject adminobject-interface="io.github.backstop.ra.BackstopListenerPort"
                 adminobject-class="io.github.backstop.ra.BackstopListenerPort" aliasSuffix="BackstopListenerPort"/>
  </resourceadapter>
</connector>
