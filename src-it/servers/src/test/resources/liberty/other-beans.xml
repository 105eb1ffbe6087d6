<!-- SPDX-License-Identifier: Apache-2.0 -->
<server>
  <jmsActivationSpec id="orders/PaymentBean">
    <properties.backstop/>
  </jmsActivationSpec>
  <jmsActivationSpec id="orders/InvoiceBean">
    <properties.backstop/>
  </jmsActivationSpec>
  <jmsActivationSpec id="orders/RefundBean">
    <properties.backstop/>
  </jmsActivationSpec>
  <jmsActivationSpec id="orders/ShipmentBean">
    <properties.backstop/>
  </jmsActivationSpec>
  <jmsActivationSpec id="orders/PriceBean">
    <properties.backstop/>
  </jmsActivationSpec>
</server>
