#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Shows that each check passes good input and fails bad input."""
import tempfile
import unittest
from pathlib import Path

import compatibility
import failures
import links
import lint
import messages
from tools import output

HEADER = "// SPDX-License-Identifier: Apache-2.0\npackage sample;\n"


class Checks(unittest.TestCase):
    def file(self, name: str, text: str) -> Path:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        file = Path(directory.name, name)
        file.write_text(text, encoding="utf-8")
        return file

    def source(self, members: str) -> list[str]:
        return [str(self.file("PortMXBean.java", f"{HEADER}public interface PortMXBean {{\n{members}\n}}\n"))]

    def classes(self, members: str) -> list[Path]:
        source = Path(self.source(members)[0])
        output("javac", "-d", source.parent, source)
        return [source.parent]

    def test_messages(self) -> None:
        row = "| BSTP0001W | Stopped. | Start it. |\n"
        self.assertEqual([], messages.problems({"BSTP0001W"}, row))
        for page in ("", row * 2, row.replace("Start it.", ""), row + row.replace("1W", "2W")):
            self.assertEqual(1, len(messages.problems({"BSTP0001W"}, page)), page)

    def test_checkstyle(self) -> None:
        self.assertEqual([], lint.checkstyle(self.source("void start();")))
        self.assertIn("MethodName", lint.checkstyle(self.source("void Start();"))[0])

    def test_xlint_and_error_prone(self) -> None:
        self.assertEqual([], lint.error_prone(self.source("void start();"), ""))
        self.assertIn("rawtypes", lint.error_prone(self.source("java.util.List names();"), "")[0])
        self.assertIn("DeadException", lint.error_prone(self.source("default void stop() { new Error(); }"), "")[0])

    def test_moved_files_are_exempt(self) -> None:
        names = {Path(name).name for name in lint.new_files()}
        self.assertIn("CommandTree.java", names)
        self.assertNotIn("PercentCode.java", names)

    def test_japicmp_finds_a_removed_mxbean_member(self) -> None:
        old = self.classes("void start(); int getDepth();")
        self.assertEqual([], compatibility.japicmp(old, old, []))
        self.assertIn("getDepth", compatibility.japicmp(old, self.classes("void start();"), [])[0])

    def test_japicmp_exempts_only_packages_with_the_segment_internal(self) -> None:
        def classes(package: str, members: str) -> list[Path]:
            source = self.file("Port.java", f"package {package}; public class Port {{ {members} }}")
            output("javac", "-d", source.parent, source)
            return [source.parent]
        for package, expected in [("a.internal", 0), ("a.internal.b", 0), ("a.internals", 1)]:
            with self.subTest(package):
                self.assertEqual(expected, len(compatibility.japicmp(classes(package, "public int depth;"),
                                                                     classes(package, ""), [])))

    def test_japicmp_finds_a_new_interface_method_without_a_default(self) -> None:
        old = self.classes("void start();")
        self.assertEqual([], compatibility.japicmp(old, self.classes("void start(); default void pause() { }"), []))
        self.assertIn("pause", compatibility.japicmp(old, self.classes("void start(); void pause();"), [])[0])

    def test_japicmp_lists_every_change_but_a_new_default(self) -> None:
        found = compatibility.japicmp(self.classes("void a(); void b(int x, int y); void c();"),
                                      self.classes("default void a() { }"), [])
        self.assertEqual(["sample.PortMXBean.b(int,int):METHOD_REMOVED", "sample.PortMXBean.c():METHOD_REMOVED"], found)

    def test_removed_names(self) -> None:
        descriptor = ("<adminobject><adminobject-class>A</adminobject-class><config-property>"
                      "<config-property-name>old</config-property-name></config-property></adminobject>")
        for read, text in [(compatibility.adapter_properties, descriptor),
                           (compatibility.routes, '{"paths": {"/old": {"get": {}}}}'),
                           (compatibility.completed, 'function _picocli_backstop_put() {\n  local arg_opts="--old"\n}'),
                           (lambda usage: compatibility.flags("cli", usage), "  --old N  --json")]:
            with self.subTest(text):
                self.assertEqual([], compatibility.removed(read(text), read(text)))
                self.assertIn("old", compatibility.removed(read(text), read(text.replace("old", "new")))[0])

    def test_a_rest_application_may_replace_a_servlet(self) -> None:
        old = compatibility.pages('@WebServlet("/api/*")')
        self.assertEqual([], compatibility.removed(old, compatibility.pages('@ApplicationPath("api")')))
        self.assertIn("/api/*", compatibility.removed(old, compatibility.pages('@ApplicationPath("rest")'))[0])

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
