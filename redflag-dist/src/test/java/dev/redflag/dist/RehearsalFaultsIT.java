package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rehearsals of programs that keep their sessions, keys and servers in less usual places. */
@Tag("full")
class RehearsalFaultsIT {
  private static final String PERSISTENCE =
      """
      <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0"><persistence-unit name="shop">
      <class>com.acme.Member</class><properties>
      <property name="jakarta.persistence.jdbc.url" value="jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1"/>
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
      </properties></persistence-unit></persistence>
      """;

  private static final String JOIN_BY_JDBC =
      """
      import java.sql.*;
      public class Members {
        public static void join(String url) throws SQLException {
          try (Connection db = DriverManager.getConnection(url); Statement s = db.createStatement()) {
            if (!s.executeQuery("select name from member where name = 'Ann'").next()) s.executeUpdate("insert into member values ('Ann')");
          }
        }
      }
      """;

  private final SmallProject project =
      new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);

  RehearsalFaultsIT() throws IOException {}

  private Execution rehearse() throws IOException {
    return project.run("check", "rows=true");
  }

  /**
   * Adds a method that checks and inserts in its thread's session, and leaves the commit to its
   * caller.
   */
  private void addMembers(String provider, String sessions) throws IOException {
    project.depend(provider);
    project.sample.write("src/main/resources/META-INF/persistence.xml", PERSISTENCE);
    project.main(
        "@jakarta.persistence.Entity public class Member { @jakarta.persistence.Id String id = UUID.randomUUID().toString(); String name; String token = id; }");
    project.main(
        """
        import jakarta.persistence.*;
        public class Sessions {
          static final Sessions INSTANCE = new Sessions();
          static final EntityManagerFactory FACTORY = Persistence.createEntityManagerFactory("shop");
          %s
          EntityManager current() {
            if (local.get() == null) local.set(FACTORY.createEntityManager());
            if (!local.get().getTransaction().isActive()) local.get().getTransaction().begin();
            return local.get();
          }
          void commit() { current().getTransaction().commit(); local.get().close(); local.remove(); }
        }
        """
            .formatted(sessions));
    project.main(
        """
        public class Members {
          public void join(String name) {
            if (Sessions.INSTANCE.current().createQuery("select m from Member m where m.name = :n").setParameter("n", name).getResultList().isEmpty()) {
              Member member = new Member(); member.name = name; Sessions.INSTANCE.current().persist(member);
            }
          }
        }
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      final ThreadLocal<EntityManager> local = ThreadLocal.withInitial(() -> FACTORY.createEntityManager()); | commit
      final ThreadLocal<EntityManager> local = new ThreadLocal<>();        | current
      static final ThreadLocal<EntityManager> local = new ThreadLocal<>(); | commit
      """)
  void aMethodWhoseCallerCommitsIsCompared(String sessions, String before) throws IOException {
    addMembers("org.eclipse.persistence:org.eclipse.persistence.jpa:4.0.5", sessions);
    project.test(
        "class MembersTest { @BeforeAll static void start() { Sessions.INSTANCE.%s(); } @Test void joins() { new Members().join(\"Ann\"); Sessions.INSTANCE.commit(); } }"
            .formatted(before));

    assertThat(rehearse().failed()).contains("RACE ON ROWS", "Method: com.acme.Members.join");
  }

  @Test
  void onlyAKeyThatExistsAndRefusesTheRowsExcusesThem() throws IOException {
    addMembers(
        "org.hibernate.orm:hibernate-core:6.6.13.Final",
        "static final ThreadLocal<EntityManager> local = new ThreadLocal<>();");
    project.test(
        "class MembersTest { @BeforeAll static void start() { Sessions.INSTANCE.commit(); } @Test void joins() { new Members().join(\"Ann\"); Sessions.INSTANCE.commit(); } }");

    project.sample.write(
        "db/V1__a.sql", "create table member (id text, name text, token text unique);");
    assertThat(rehearse().failed()).contains("Method: com.acme.Members.join");
    project.sample.write("db/V2__b.sql", "create unique index one on member (name);");
    assertThat(rehearse().passed()).contains("V2__b.sql declares a unique key");
    project.sample.write("db/V10__c.sql", "drop index one;");
    assertThat(rehearse().failed()).contains("Method: com.acme.Members.join");
  }

  @Test
  void eachCallDrawsItsOwnKeyForANewEntity() throws IOException {
    project.database(
        "create table member (id varchar(36) primary key, name varchar(9)); create table guest (id varchar(36) primary key, name varchar(9) unique); create table visit (id varchar(36) primary key)");
    project.main(
        "public class Member { String id = UUID.randomUUID().toString(); String name = \"Ann\"; }");
    project.main(
        """
        public class Members {
          public void join(Member m) { if (Db.run("select count(*) from member where name = 'Ann'") == 0) Db.run("insert into member values ('" + m.id + "', 'Ann')"); }
          public void invite(Member m) { if (Db.run("select count(*) from guest where name = 'Ann'") == 0) Db.run("insert into guest values ('" + m.id + "', 'Ann')"); }
          public void visit(Member m) { if (Db.run("select count(*) from visit where id = '" + m.id + "'") == 0) Db.run("insert into visit values ('" + m.id + "')"); }
        }
        """);
    project.test(
        """
        class MembersTest {
          @BeforeAll static void start() { Db.run("select 1"); }
          @Test void joins() { new Members().join(new Member()); }
          @Test void invites() { new Members().invite(new Member()); }
          @Test void visits() { new Members().visit(new Member()); }
        }
        """);

    assertThat(rehearse().failed())
        .contains("Method: com.acme.Members.join")
        .doesNotContain("Method: com.acme.Members.invite", "Method: com.acme.Members.visit");
  }

  @Test
  void whatOnlyASetUpCallsFailsNoBuild() throws IOException {
    project.database(
        "create table version (number int); insert into version values (1); create table role (name int)");
    project.main(
        """
        public class Startup {
          static boolean prepared;
          static final Map<String, Integer> LOADED = new HashMap<>();
          public static void prepare() { Db.run("select number from version"); Db.run("update version set number = 2"); prepared = true; }
          public void seed(int role) { if (Db.run("select count(*) from role") == 0) Db.run("insert into role values (" + role + ")"); LOADED.put("role", role); }
        }
        """);
    project.test(
        """
        class StartupTest {
          @BeforeEach void start() { Db.run("select 1"); Startup.prepare(); helper(); }
          void helper() { new Startup().seed(1); }
          @Test void isPrepared() { Assertions.assertTrue(Startup.prepared); }
        }
        """);
    assertThat(rehearse().passed()).contains("a set-up calls it").doesNotContain("DATA RACE");

    project.sample.replace(
        "src/test/java/com/acme/StartupTest.java",
        "Assertions.",
        "Db.run(\"delete from role\"); Startup.prepare(); helper(); Assertions.");
    assertThat(rehearse().failed()).contains("Startup.prepared", "Method: com.acme.Startup.seed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      org.apache.derby:derbynet:10.11.1.1 org.apache.derby:derbyclient:10.11.1.1 | jdbc:derby://localhost:PORT/memory:shop;create=true | var server = new org.apache.derby.drda.NetworkServerControl(java.net.InetAddress.getLoopbackAddress(), port); server.start(null); while (true) { try { server.ping(); break; } catch (Exception e) { Thread.yield(); } } | Method: com.acme.Members.join
      org.hsqldb:hsqldb:2.7.4 | jdbc:hsqldb:hsql://localhost:PORT/shop | var server = new org.hsqldb.server.Server(); server.setAddress("localhost"); server.setPort(port); server.setDaemon(true); server.setDatabaseName(0, "shop"); server.setDatabasePath(0, "mem:shop"); server.start(); | Method: com.acme.Members.join
      org.hsqldb:hsqldb:2.7.4 | jdbc:h2:tcp://localhost:PORT/mem:shop;DB_CLOSE_DELAY=-1 | System.setProperty("h2.bindAddress", "localhost"); org.h2.tools.Server.createTcpServer("-tcpPort", "" + port, "-tcpDaemon", "-ifNotExists").start(); | Method: com.acme.Members.join
      """)
  void aDatabaseServerInTheTestJvmIsRehearsed(
      String artifacts, String url, String start, String result) throws IOException {
    project.depend(artifacts.split(" ", -1));
    project.main(JOIN_BY_JDBC);
    project.test(
        """
        class MembersTest {
          static String url;
          @BeforeAll static void start() throws Exception {
            int port; try (var free = new java.net.ServerSocket(0)) { port = free.getLocalPort(); }
            %s
            url = "%s".replace("PORT", "" + port);
            try (var db = java.sql.DriverManager.getConnection(url)) { db.createStatement().executeUpdate("create table member (name varchar(20))"); }
          }
          @Test void joins() throws Exception { Members.join(url); }
        }
        """
            .formatted(start, url));

    assertThat(rehearse().failed()).contains(result);
  }
}
