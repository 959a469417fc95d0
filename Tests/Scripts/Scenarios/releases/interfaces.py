"""Lists the commands, settings and public declarations of a build."""

import json
import re
import tempfile
from itertools import pairwise
from pathlib import Path

from harness.basics import ROOT, load, run
from harness.system import WORKERS

LIBRARIES = ["Curl", "OrderEvents", "RabbitMQ", "ServiceKit", "ServiceKitTesting"]


def commands(programs):
    def walk(command, parents):
        path = f"{parents}{command['commandName']}"
        yield path
        for argument in command.get("arguments", []):
            for name in argument.get("names", []):
                dashes = "--" if name["kind"] == "long" else "-"
                yield f"{path} {dashes}{name['name']}{' <value>' if argument['kind'] == 'option' else ''}"
        for child in command.get("subcommands", []):
            yield from walk(child, f"{path} ")

    found = set(walk(json.loads(run(programs / "orderctl", "--experimental-dump-help"))["command"], ""))
    # These come from the argument parser.
    found = {line for line in found if not re.search(r" (-*help|-h|--version)\b", line)}
    for program in ["order-service", *(f"{service}-worker" for service in [*WORKERS, "webhooks", "fulfillment"])]:
        flags = re.findall(r"--[a-z][a-z-]+", run(programs / program, "--help"))
        found |= {f"{program} {flag}" for flag in flags}
    return found


def import_flags(programs):
    """Uses the modules that are built already; `swift package dump-symbol-graph` would load all dependencies."""
    if not (programs / "description.json").exists():
        return swift_build_flags(programs.resolve())
    builds = load(programs / "description.json")["swiftCommands"].values()
    flags = next(build for build in builds if build["moduleName"] == "ServiceKit")["otherArguments"]
    pairs = [pair for pair in pairwise(flags) if pair[0] in ["-Xcc", "-target"]]
    pairs += [("-I", flag[2:]) for flag in flags if flag.startswith("-I/")]
    return ["-I", programs / "Modules", *(flag for pair in pairs for flag in pair)]


def swift_build_flags(programs):
    """Swift Build does not describe the compiler's arguments, so this names all C modules that it could have used."""
    out = programs.parents[1]
    generated = out.glob("Intermediates.noindex/GeneratedModuleMaps*/*.modulemap")
    maps = [file for file in generated if "-Swift.h" not in file.read_text(encoding="utf-8")]
    for pattern in ["*/Sources/*/include", "*/Sources/GRDBSQLite"]:
        maps += (out.parent / "checkouts").glob(f"{pattern}/module.modulemap")
    maps += ROOT.glob("Sources/Support/*/module.modulemap")
    target = json.loads(run("swiftc", "-print-target-info"))["target"]["triple"]
    flags = ["-target", target, "-I", programs, *run("pkg-config", "--cflags-only-I", "libpq").split()]
    return flags + [flag for file in maps for flag in ["-Xcc", f"-fmodule-map-file={file}"]]


def symbol_graphs(programs):
    resources = Path(json.loads(run("swiftc", "-print-target-info"))["paths"]["runtimeResourcePath"])
    with tempfile.TemporaryDirectory() as output:
        command = [resources.parents[1] / "bin/swift-symbolgraph-extract", *import_flags(programs)]
        command += ["-skip-synthesized-members", "-output-dir", output]
        for library in LIBRARIES:
            run(*command, "-module-name", library, timeout=600)
        return [load(path) for path in Path(output).iterdir()]


def declarations(programs):
    """One line per public declaration, conformance, and protocol requirement that has no default."""
    found = set()
    for graph in symbol_graphs(programs):
        paths = {}
        for symbol in graph["symbols"]:
            path = ".".join([graph["module"]["name"], *symbol["pathComponents"]])
            paths[symbol["identifier"]["precise"]] = path
            text = "".join(part["spelling"] for part in symbol["declarationFragments"])
            # For callers, a constant and a read-only property are the same.
            text = re.sub(r"\blet (.*)", r"var \1 { get }", " ".join(text.split())).replace(" { get set }", "")
            found.add(f"{path} | {text}")
        links = [link for link in graph["relationships"] if link["source"] in paths]
        defaults = {link["target"] for link in links if link["kind"] == "defaultImplementationOf"}
        for link in links:
            target = paths.get(link["target"]) or link.get("targetFallback")
            if link["kind"] == "conformsTo" and not re.search("Copyable|Escapable|SendableMetatype", target):
                found.add(f"{paths[link['source']]} | conforms to {target}")
            elif link["kind"] == "requirementOf" and link["source"] not in defaults:
                found.add(f"{paths[link['source']]} | is required")
    return found


def breaking_changes(old, new):
    """Declarations that are gone, and new cases and requirements of old types, which break switches and conformances."""
    names = {line.split(" | ")[0] for line in old}
    changes = [f"removed: {line}" for line in old - new if line.removesuffix(" { get }") not in new]
    for line in new - old:
        path, text = line.split(" | ", 1)
        if re.match("(indirect )?case |is required", text) and path.rpartition(".")[0] in names:
            changes.append(f"added: {line}")
    return sorted(changes)
