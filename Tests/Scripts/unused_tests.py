"""Fails if nothing runs a Python test script, or one of its test classes.

A Swift test runs a script with `Scenario.run("script")`. To run only some classes, it names them in the same `@Test`.
"""

import ast
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "Tests/Scripts"
RECORDER = FOLDER / "Scenarios/record.py"


def without_comments(paths):
    return [re.sub(r"(?m)^\s*(//|# ).*", "", path.read_text(encoding="utf-8")) for path in paths]


def test_classes(source):
    """The classes that have a test, or inherit one from a class of the same file."""
    names = []
    for node in ast.parse(source).body:
        if isinstance(node, ast.ClassDef):
            has_test = any(getattr(member, "name", "").startswith("test") for member in node.body)
            if has_test or any(ast.unparse(base) in names for base in node.bases):
                names.append(node.name)
    return names


def problems(script, swift_tests, shell):
    source = script.read_text(encoding="utf-8")
    classes = test_classes(source)
    if classes and "unittest.main(" not in source:
        return ["it does not call unittest.main()"]
    if str(script.relative_to(ROOT)) in shell:
        return []
    call = rf'Scenario\.run\(\s*"{script.stem}"'
    callers = [test for test in swift_tests if re.search(call, test)]
    if not callers:
        return ["no test runs this script"]
    if any(re.search(call + r"\s*(\)|,\s*\w+:)", test) for test in callers):
        return []
    return [f"no test runs the class {name}" for name in classes if not any(f'"{name}"' in test for test in callers)]


def main():
    swift_tests = [test for text in without_comments(ROOT.glob("Tests/**/*.swift")) for test in text.split("@Test")]
    shell = "".join(without_comments([*FOLDER.glob("*.sh"), FOLDER / "laboratory"]))
    scripts = {*FOLDER.glob("*.py"), *FOLDER.glob("Scenarios/*.py")} - {RECORDER}
    lines = []
    for script in sorted(scripts):
        lines += [f"{script.relative_to(ROOT)}: {problem}" for problem in problems(script, swift_tests, shell)]
    sys.exit("\n".join(lines) or None)


if __name__ == "__main__":
    main()
