<persistence xmlns="http://xmlns.jcp.org/xml/ns/persistence" version="2.1">
  <persistence-unit name="shop">
    <jta-data-source>jdbc/shop</jta-data-source>
  </persistence-unit>
</persistence>
