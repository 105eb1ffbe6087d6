#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Shows that each check passes good input and fails bad input."""
import shutil
import tempfile
import unittest
from pathlib import Path

import compatibility
import failures
import links
import lint
import messages
import names
import record_release
from tools import JAVA, output

HEADER = "// SPDX-License-Identifier: Apache-2.0\npackage sample;\n"


class Checks(unittest.TestCase):
    def file(self, name: str, text: str) -> Path:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        file = Path(directory.name, name)
        file.write_text(text, encoding="utf-8")
        return file

    def sources(self, **members: str) -> list[str]:
        """Returns an interface for each argument. They are checked together, because the tools start slowly."""
        return [str(self.file(f"{name}.java", f"{HEADER}public interface {name} {{\n{text}\n}}\n"))
                for name, text in members.items()]

    def classes(self, types: dict[str, str]) -> Path:
        files = [self.file("Port.java", f"package {package}; {text}") for package, text in types.items()]
        output(*JAVA, "com.sun.tools.javac.Main", "-d", files[0].parent, *files)
        return files[0].parent

    def test_messages(self) -> None:
        row = "| BSTP0001W | Stopped. | Start it. |\n"
        self.assertEqual([], messages.problems({"BSTP0001W"}, row))
        for page in ("", row * 2, row.replace("Start it.", ""), row + row.replace("1W", "2W")):
            self.assertEqual(1, len(messages.problems({"BSTP0001W"}, page)), page)

    def test_an_id_has_one_definition(self) -> None:
        constants = ['SLOW("BSTP0001W", "slow")', 'new LogMessage(LOG, "BSTP0001W",\n "slow")', 'BSTP0001W("slow")']
        printed = ['print("BSTP0001W slow")', 'failed("BSTP0001W", reason)']
        mentions = 'Set.of("BSTP0001W", "BSTP0002W"); "See BSTP0001W"; "Then " + "BSTP0001W is logged"'
        for first in constants:
            self.assertEqual([], messages.defined_twice(first + mentions))
            for second in constants + printed:
                self.assertEqual(["BSTP0001W: defined twice"], messages.defined_twice(first + second), second)

    def test_checkstyle(self) -> None:
        [found] = lint.checkstyle(self.sources(Good="void start();", Bad="void Start();"))
        self.assertRegex(found, r"Bad\.java.*MethodName")
        self.assertNotIn("Good.java", found)

    def test_a_compiler_warning_fails(self) -> None:
        self.assertIn("rawtypes", lint.error_prone(self.sources(Bad="java.util.List names();"), "")[0])

    def test_error_prone(self) -> None:
        [found] = lint.error_prone(self.sources(Good="void start();", Bad="default void stop() { new Error(); }"), "")
        self.assertRegex(found, r"Bad\.java.*DeadException")
        self.assertNotIn("Good.java", found)

    def test_one_run_finds_the_warnings_of_every_file(self) -> None:
        member = "default void clear(java.util.Set<Long> all) { for (Long one : all) { all.remove(one); } }"
        [found] = lint.error_prone(self.sources(First=member, Second=member), "")
        self.assertRegex(found, r"(?s)First\.java.*ModifyCollection.*Second\.java.*ModifyCollection")

    def test_a_source_is_checked_for_the_release_of_its_module(self) -> None:
        self.assertEqual("25", lint.release_of("examples/demo/src/main/java/Any.java"))
        self.assertEqual("17", lint.release_of("console/src/main/java/Any.java"))

    def test_moved_files_are_exempt(self) -> None:
        files = {Path(name).name for name in lint.new_files()}
        self.assertIn("CommandTree.java", files)
        self.assertNotIn("PercentCode.java", files)

    def test_a_change_affects_the_classes_that_use_it(self) -> None:
        types = {"changed": "public enum Port { }", "other": "class Port { }",
                 "user": "class Port { class Inner { io.github.backstop.changed.Port port; } }"}
        tree = self.classes({f"io.github.backstop.{package}": text for package, text in types.items()})
        shutil.copytree(tree / "io", tree / "module/target/classes/io")
        changed, other, user = (f"module/src/main/java/io/github/backstop/{package}/Port.java" for package in types)
        self.assertEqual([changed, user], lint.affected([changed, other, user], {changed}, tree))

    def test_japicmp_lists_every_break_of_a_recorded_release_and_nothing_else(self) -> None:
        interface, plain = "public interface Port { %s }", "public class Port { %s }"
        cases = {"same": (interface, "void start();", "void start();"),
                 "removed": (interface, "void a(); void b(int x, int y); int getDepth();", "default void a() { }"),
                 "added": (interface, "", "void pause();"),
                 "defaulted": (interface, "", "default void pause() { }"),
                 "generic": (interface, "java.util.List<String> ids();", "java.util.List<Long> ids();"),
                 "thrown": (plain, "protected void a() { }", "protected void a() throws Exception { }"),
                 "nested": (interface, "record Depth(int n) { }", "record Depth(int n, int most) { }"),
                 "unlisted": (plain, "public int depth;", ""),
                 "field": (plain, "public int depth;", "")}
        old = self.classes({package: form % before for package, (form, before, _) in cases.items()})
        new = self.classes({package: form % after for package, (form, _, after) in cases.items()})
        record = record_release.record_classes([old], old / "release.tar.xz")
        listed = {f"{package}.Port" for package in cases if package != "unlisted"} | {"nested.Port$Depth"}
        found = compatibility.japicmp(compatibility.recorded_jar(record, old / "old.jar"),
                                      compatibility.jar([new], new / "new.jar"), listed, [])
        self.assertCountEqual(["removed.Port.b(int,int):METHOD_REMOVED", "removed.Port.getDepth():METHOD_REMOVED",
                               "added.Port.pause():METHOD_ADDED_TO_INTERFACE",
                               "generic.Port.ids():METHOD_RETURN_TYPE_GENERICS_CHANGED",
                               "thrown.Port.a():METHOD_NOW_THROWS_CHECKED_EXCEPTION",
                               "nested.Port$Depth.Port$Depth(int):CONSTRUCTOR_REMOVED",
                               "field.Port.depth:FIELD_REMOVED"], found)

    def test_a_removal_passes_if_the_newest_section_of_the_changelog_names_it(self) -> None:
        for change, name in [("message BSTP0301W", "BSTP0301W"), ("route get /api/ports", "GET api/ports"),
                             ("ra.xml property a.Spec useJNDI java.lang.Boolean false", "useJNDI=true"),
                             ("Spring property backstop.a-b java.lang.Long 5", "backstop.a-b"),
                             ("command line backstop put --old", "put --old"), ("a.Port:CLASS_REMOVED", "Port"),
                             ("a.Port.pause(int,java.lang.String):METHOD_REMOVED", "Port.pause()")]:
            with self.subTest(change):
                self.assertEqual([], compatibility.unannounced([change], f"## New\n`{name}` is gone.\n## Old\n"))
                for page in (f"## New\n## Old\n`{name}`", f"## New\n{name}", f"## New\n`{compatibility.key(change)}s`"):
                    self.assertEqual(1, len(compatibility.unannounced([change], page)), page)

    def test_the_records_have_each_kind_of_name(self) -> None:
        self.assertEqual({"Spring", "command", "message", "metric", "page", "ra.xml", "route"},
                         {name.split()[0] for name in compatibility.recorded(compatibility.NAMES)})

    def test_a_spring_property_keeps_its_name_type_and_default(self) -> None:
        metadata = '{"properties": [{"name": "backstop.a", "type": "Long", "defaultValue": 5, "description": "Text"}]}'
        for old, new, breaks in [("Text", "Other", 0), (".a", ".b", 1), ("Long", "Duration", 1), ("5", "6", 1),
                                 ('"defaultValue": 5,', "", 1)]:
            with self.subTest(old):
                changed = names.spring_properties(metadata.replace(old, new))
                self.assertEqual(breaks, len(compatibility.removed(names.spring_properties(metadata), changed)))

    def test_removed_names(self) -> None:
        descriptor = ("<adminobject><adminobject-class>A</adminobject-class><config-property>"
                      "<config-property-name>old</config-property-name></config-property></adminobject>")
        for read, text in [(names.adapter_properties, descriptor),
                           (names.routes, '{"paths": {"/old": {"get": {}}}}'),
                           (names.completed, 'function _picocli_backstop_put() {\n  local arg_opts="--old"\n}')]:
            with self.subTest(text):
                self.assertEqual([], compatibility.removed(read(text), read(text)))
                self.assertIn("old", compatibility.removed(read(text), read(text.replace("old", "new")))[0])

    def test_a_rest_application_may_replace_a_servlet(self) -> None:
        old = names.pages('@WebServlet("/api/*")')
        self.assertEqual([], compatibility.removed(old, names.pages('@ApplicationPath("api")')))
        self.assertIn("/api/*", compatibility.removed(old, names.pages('@ApplicationPath("rest")'))[0])

    def test_failures(self) -> None:
        log = ("[ERROR] Tests run: 2, Failures: 1, Time elapsed: 1 s <<< FAILURE! -- in io.github.backstop.ATest\n"
               "[ERROR] io.github.backstop.ATest.stops(String)[1] -- Time elapsed: 0.1 s <<< FAILURE!\n"
               "java.lang.AssertionError: no stop\n\tat org.junit.Assert.fail(Assert.java:1)\n"
               "\tat io.github.backstop.ATest.stops(ATest.java:7)\n\n[INFO] Results:\nother output\n")
        self.assertEqual(["ATest.stops(String)[1]", "    java.lang.AssertionError: no stop",
                          "    at io.github.backstop.ATest.stops(ATest.java:7)"], failures.digest(log, 9))
        self.assertEqual(["ATest.stops(String)[1]", "and 2 more"], failures.digest(log * 3, 2))
        self.assertEqual(["[ERROR] no symbol"], failures.digest("[ERROR] no symbol\n[ERROR] help\n", 1))
        self.assertEqual(["last"], failures.digest("first\nlast\n", 1))

    def test_links(self) -> None:
        self.assertEqual([], links.broken_links(self.file("a.md", "# A port's state\n[x](a.md#a-ports-state)")))
        self.assertEqual(2, len(links.broken_links(self.file("a.md", "[x](b.md) [y](#none)"))))


if __name__ == "__main__":
    unittest.main()
