// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Remote;
import jakarta.ejb.Stateless;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Refusals that show only when several classes or applications are seen together. */
class BeanVerdictsTest {
    @Remote
    interface Shop { }

    interface Plain { }

    @Stateless
    static class First implements Shop { }

    @Stateless
    static class Second implements Shop { }

    @Stateless
    @Remote(Shop.class)
    static class Listing { }

    @Stateless(mappedName = "ejb/other")
    static class Mapped implements Shop { }

    @Stateless
    @Remote({Shop.class, Plain.class})
    static class TwoViews { }

    @Stateless
    @Remote
    static class Implied implements Plain { }

    @Stateless
    static class Local implements Plain { }

    static class Locator {
        Object factory() throws NamingException {
            return InitialContext.doLookup("java:comp/env/jms/cf");
        }
    }

    static class Base {
        Base() throws NamingException {
            connect();
        }

        private void connect() throws NamingException {
            new Locator().factory();
        }
    }

    @MessageDriven
    static class Early extends Base {
        Early() throws NamingException { }
    }

    @MessageDriven
    static class Late {
        private final Locator locator = new Locator();

        Object ejbCreate() throws NamingException {
            return locator.factory();
        }
    }

    static class Database {
        static Connection open(DataSource source) throws SQLException {
            return source.getConnection();
        }
    }

    static class DatabaseUser {
        static Connection open(DataSource source) throws SQLException {
            return source.getConnection("user", "password");
        }
    }

    @Stateless
    static class SignsOn {
        @Resource(name = "jdbc/db", authenticationType = Resource.AuthenticationType.APPLICATION)
        DataSource source;
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    @ParameterizedTest
    @ValueSource(classes = {Second.class, Listing.class})
    void payaraRefusesASecondBeanWithTheSameRemoteInterface(Class<?> other) throws Exception {
        assertThat(input.migrate(input.write("shop.ear", zip("a.jar", zip(First.class, other), "lib/api.jar",
                zip(Shop.class))))).contains("Payara would all bind to " + Shop.class.getName());
        assertThat(input.runsOn()).containsExactly("WildFly", "Liberty");
    }

    @Test
    void alsoInAnotherApplicationOfTheServerAndFromADescriptor() throws Exception {
        assertThat(input.migrate(input.write("a.jar", zip(Implied.class)), "--ear", input.write("b.jar",
                zip(Base.class, "META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><enterprise-beans><session>
                <ejb-name>Old</ejb-name><business-remote>%s</business-remote><ejb-class>%s</ejb-class>
                </session></enterprise-beans></ejb-jar>""".formatted(Plain.class.getName(), Base.class.getName())))))
                .containsPattern("  - on Payara, .*a\\.jar.* remote beans .*Implied of a.jar, Old of b.jar")
                .containsPattern("  - on Payara, .*b\\.jar.* remote beans .*Implied of a.jar, Old of b.jar");
    }

    @Test
    void beansWithDifferentNamesOrNoneDoNotClash() throws Exception {
        input.migrate(input.write("shop.ear", zip("a.jar", zip(First.class, Mapped.class, TwoViews.class, Implied.class,
                Local.class), "lib/client.jar", zip(Shop.class, Plain.class, First.class))));

        assertThat(input.runsOn()).contains("Payara");
    }

    @Test
    void aConstructorsLookupIsFollowedIntoSuperclassesAndLibraries() throws Exception {
        String report = input.migrate(input.write("shop.ear", zip("a.jar", zip(Early.class, Late.class), "lib/b.jar",
                zip(Base.class, Locator.class))));

        assertThat(report).contains("Early.class looks up java:comp/env in its constructor (through "
                + Locator.class.getName()).doesNotContain("Late.class");
        assertThat(input.runsOn()).containsExactly("Payara", "Liberty");
    }

    @ParameterizedTest
    @CsvSource({"true, false, Container, false", "false, true, Application, false", "true, true, Application, true"})
    void applicationSignOnStaysOnlyWhereTheCodeNamesAUser(boolean without, boolean with, String signOn, boolean refused)
            throws Exception {
        String report = input.migrate(input.write("shop.war", zip("WEB-INF/lib/a.jar",
                zip(without ? Database.class : Plain.class, with ? DatabaseUser.class : Shop.class), "WEB-INF/web.xml",
                """
                <web-app xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.1'><resource-ref>
                <res-ref-name>jdbc/db</res-ref-name><res-type>javax.sql.DataSource</res-type>
                <res-auth>Application</res-auth></resource-ref></web-app>""")));

        assertThat(input.converted("shop.war", "WEB-INF/web.xml")).contains("<res-auth>" + signOn);
        assertThat(report.contains("Payara then refuses getConnection()")).isEqualTo(refused);
    }

    @Test
    void applicationSignOnInAnAnnotationIsInPayarasVerdict() throws Exception {
        assertThat(input.migrate(input.write("a.jar", zip(SignsOn.class, Database.class))))
                .containsPattern("a.jar fails on Payara if .*\n.*SignsOn.class signs on to a data source itself");
    }

    @Test
    void aSettingOfWebSphereIsNotTakenForOneOfItsClasses() throws Exception {
        input.migrate(input.write("shop.war", zip("WEB-INF/web.xml", """
                <web-app xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.1'><context-param>
                <param-name>com.ibm.ws.jsf.JSP_UPDATE_CHECK</param-name></context-param></web-app>""",
                "WEB-INF/lib/a.jar", zip(Late.class, Locator.class))));

        assertThat(input.runsOn()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"javax/faces/bean/ManagedBean, jakarta, 0", "javax/servlet/SingleThreadModel, jakarta, 0",
        "javax/faces/el/ValueBinding, jakarta, 0", "javax/faces/bean/ManagedBean, javax, 2",
        "javax/faces/event/ActionEvent, jakarta, 3"})
    void anApiThatJakartaHasRemovedNeedsTheJavaxEdition(String api, String target, int servers) throws Exception {
        input.migrate(input.write("shop.war", zip("WEB-INF/lib/a.jar", zip("Any.class", TestInput.classNaming(api)),
                "WEB-INF/lib/b.jar", zip(Late.class, Locator.class))), "--target", target);

        assertThat(input.runsOn()).hasSize(servers);
    }
}
