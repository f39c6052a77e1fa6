<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="people">
    <class>com.acme.Person</class>
    <properties>
      <property name="jakarta.persistence.jdbc.url" value="jdbc:h2:mem:people;DB_CLOSE_DELAY=-1"/>
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
    </properties>
  </persistence-unit>
</persistence>
