// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.Stateless;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.annotation.WebListener;
import jakarta.servlet.annotation.WebServlet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.Constant;
import org.apache.bcel.classfile.ConstantUtf8;
import org.apache.bcel.classfile.JavaClass;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps an application from being deployed, and the change of its JPA provider. */
class DeploymentVerdictTest {
    private static final String NOWHERE = "CANNOT_START CANNOT_START CANNOT_START";
    private static final String SCHEDULER = "com.ibm.websphere.scheduler.TaskStatus";

    /** Stands for the class that is missing. */
    static class Absent extends Exception {
        private static final long serialVersionUID = 1L;
    }

    static class Derived extends Absent {
        private static final long serialVersionUID = 1L;
    }

    interface Source {
        default Absent next() {
            return null;
        }
    }

    @Stateless
    static class WithParameter {
        void process(Absent status) { }
    }

    @Stateless
    static class WithException {
        void process() throws Absent { }
    }

    @WebServlet
    static class WithField {
        Absent[] all;
    }

    @WebListener
    static class WithInterface implements Source { }

    @WebFilter
    static class WithDerivedField {
        Derived derived;
    }

    @Stateless
    static class OnlyInCode {
        Source source;
        List<Absent> erased;

        Object process() {
            return new Absent();
        }
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private String migrate(Class<?> component, String absent, Object... others) throws IOException {
        List<Object> entries = new ArrayList<>(List.of(others));
        for (Class<?> type : List.of(component, Source.class, Derived.class)) {
            JavaClass code = new ClassParser(new ByteArrayInputStream(TestInput.javax(type)), "").parse();
            Constant[] constants = code.getConstantPool().getConstantPool();
            Arrays.setAll(constants, i -> constants[i] instanceof ConstantUtf8 text ? new ConstantUtf8(text.getBytes()
                    .replace(Absent.class.getName().replace('.', '/'), absent.replace('.', '/'))) : constants[i]);
            entries.addAll(List.of("WEB-INF/classes/" + TestInput.entry(type), code.getBytes()));
        }
        return input.migrate(input.write("a.war", zip(entries.toArray())));
    }

    @ParameterizedTest
    @ValueSource(classes = {WithParameter.class, WithException.class, WithField.class, WithInterface.class,
        WithDerivedField.class})
    void aClassThatADeclarationNeedsBlocksTheStart(Class<?> component) throws Exception {
        assertThat(migrate(component, SCHEDULER))
                .contains("needs [" + SCHEDULER + "] to deploy " + component.getName());
        assertThat(input.results()).isEqualTo(NOWHERE);
    }

    @Test
    void aClassThatOnlyCodeNeedsDoesNot() throws Exception {
        migrate(OnlyInCode.class, SCHEDULER);

        assertThat(input.results()).isEqualTo("FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED");
    }

    @ParameterizedTest
    @CsvSource({"shared.Order, " + NOWHERE, "javax.xml.rpc.Service, " + NOWHERE, "packed.Gone, " + NOWHERE,
        "com.ibm.wsspi.uow.UOWManager, CANNOT_START CANNOT_START NOTHING_FOUND",
        "org.slf4j.Logger, CANNOT_START NOTHING_FOUND CANNOT_START",
        "com.ibm.mq.MQMessage, NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND",
        "packed.Order, NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND"})
    void onlyWhereTheClassIsMissing(String absent, String results) throws Exception {
        migrate(WithParameter.class, absent, "WEB-INF/lib/a.jar", zip("packed/Order.class", TestInput.classNaming("")));

        assertThat(input.results()).isEqualTo(results);
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "filter", "listener"})
    void soDoesAClassThatADescriptorNames(String kind) throws Exception {
        input.migrate(input.write("a.war", zip("WEB-INF/web.xml",
                "<web-app><%1$s><%1$s-class>shared.Start</%1$s-class></%1$s></web-app>".formatted(kind))));

        assertThat(input.results()).isEqualTo(NOWHERE);
    }

    private String migrateUnit(String provider) throws IOException {
        return input.migrate(input.write("a.jar", zip("shop/Own.class", TestInput.classNaming(""),
                "META-INF/persistence.xml", """
                <persistence><persistence-unit name='shop'><provider>%s</provider><properties>
                  <property name='openjpa.LockManager' value='pessimistic'/><property name='wsjpa.Key' value='sesame'/>
                  <property name='javax.persistence.lock.timeout' value='5'/>
                </properties></persistence-unit></persistence>""".formatted(provider))));
    }

    @Test
    void theChangeFromOpenJpaIsAFindingWithTheLostProperties() throws Exception {
        assertThat(migrateUnit("")).containsPattern("BSTP6700W .*unit shop, .*OpenJPA.*shared cache")
                .contains("[openjpa.LockManager, wsjpa.Key] have no effect").containsPattern("BSTP2411I .*JPA provider")
                .doesNotContain("sesame");
        assertThat(migrateUnit("shop.Own")).doesNotContain("BSTP6700W");
    }

    @Test
    void aUnitThatNamesWebSpheresProviderCannotStart() throws Exception {
        assertThat(migrateUnit("com.ibm.websphere.persistence.PersistenceProviderImpl")).contains("BSTP6700W");
        assertThat(input.results()).isEqualTo(NOWHERE);
    }
}
