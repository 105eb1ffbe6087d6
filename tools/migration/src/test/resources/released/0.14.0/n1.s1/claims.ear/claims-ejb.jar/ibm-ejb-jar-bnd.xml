<ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
  <message-driven name="ClaimBean">
    <jca-adapter activation-spec-binding-name="claims/claims-ejb/ClaimBean"/>
  </message-driven>
</ejb-jar-bnd>
