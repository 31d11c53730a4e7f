# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line of the lab."""

import argparse
import json
import os
import sys
import time
from collections.abc import Sequence

from . import access, fault, image, inventory, kernels, layers, lifecycle, nfs, packages, registry, runner, state
from .catalog import IMAGES
from .errors import LabError
from .recipe import SUITES
from .requirements import BUILD_PROGRAMS, PACKAGES_PROGRAMS, REGISTRY_PROGRAMS, require, require_root
from .state import Lab, Options

DEFAULT_TIMEOUT = 240.0


def _print(line: str) -> None:
    print(line, flush=True)


def _report(line: str) -> None:
    """Show the progress of a command whose output a program reads."""
    print(line, file=sys.stderr, flush=True)


def parser() -> argparse.ArgumentParser:
    """The parser of the whole command line."""
    top = argparse.ArgumentParser(prog="lab", description="Virtual machines with User Mode Linux, for tests.")
    top.add_argument("--name", default="main", metavar="LAB", help="name of the lab (default: main); labs are isolated from each other")
    commands = top.add_subparsers(dest="command", required=True)

    up = commands.add_parser("up", help="start the lab, or add nodes to it")
    up.add_argument("--nodes", type=int, metavar="N", help="number of nodes (default: 3)")
    up.add_argument(
        "--suite",
        dest="suites",
        type=_suites,
        metavar="SUITE[,SUITE...]",
        help=f"Debian release of the nodes: {', '.join(SUITES)} (default: trixie); the nodes use several releases in turn",
    )
    up.add_argument("--nics", type=int, choices=range(1, 5), metavar="N", help="number of network cards of each node (default: 1)")
    up.add_argument("--mtu", type=int, metavar="M", help="MTU of the network (default: 1500)")
    up.add_argument("--bare", action="store_true", default=None, help="nodes without Docker; an apt source on each node has the packages")
    up.add_argument("--cloud", action="store_true", default=None, help="bare nodes with Debian's cloud kernel in QEMU, behind NAT")
    up.add_argument("--engine", type=_engine, metavar="DIR", help="folder with the programs of another Engine, such as dockerd")
    up.add_argument("--memory", type=int, metavar="M", help="memory of each node in MiB (default: 1500)")
    _timeout(up)

    commands.add_parser("down", help="stop and remove the lab")
    status = commands.add_parser("status", help="show the nodes and the faults")
    status.add_argument("--json", action="store_true", help="print JSON")
    ssh = commands.add_parser("ssh", help="open a shell on a node")
    ssh.add_argument("node")
    execute = commands.add_parser("exec", help="run a command on a node")
    execute.add_argument("node")
    execute.add_argument("argv", nargs="+", metavar="-- COMMAND", help="a program and its arguments, or a shell command as a single word")
    listing = commands.add_parser("inventory", help="print an Ansible inventory")
    listing.add_argument("--managers", type=int, metavar="N", help="number of managers (default: 3, or 1 if there are fewer than 3 nodes)")
    commands.add_parser("netns", help="print the network namespace of the lab")
    build = commands.add_parser("image", help="build the disk image and print its path")
    build.add_argument("--suite", choices=SUITES, default=Options().suites[0])
    build.add_argument("--bare", action="store_true")
    build.add_argument("--cloud", action="store_true")
    commands.add_parser("kernel", help="build a faster kernel, which new labs use; takes some minutes")
    serve = commands.add_parser("registry", help="build container images, and serve them to the nodes")
    serve.add_argument("images", nargs="+", choices=IMAGES, metavar="IMAGE", help=", ".join(IMAGES))
    serve.add_argument("--programs", metavar="DIR", help="folder with the programs that Debian does not have, such as traefik")
    offer = commands.add_parser("packages", help="give the nodes an apt source with these packages of Debian")
    offer.add_argument("packages", nargs="+", metavar="PACKAGE")
    unpack = commands.add_parser("unpack", help="unpack packages of Debian on this machine, and print their folder")
    unpack.add_argument("packages", nargs="+", metavar="PACKAGE")
    commands.add_parser("runner", help="prepare node1 for the molecule scenario on containers, and print its environment")
    commands.add_parser("nfs", help="give the nodes the kernel modules of NFS")
    _fault_parsers(commands.add_parser("fault", help="simulate failures of the network or of nodes, and end them"))
    return top


def _engine(folder: str) -> str:
    """Return the absolute path. An empty one stands for the Engine of the packages, whatever LAB_ENGINE says."""
    return os.path.abspath(folder) if folder else ""


def _suites(text: str) -> tuple[str, ...]:
    suites = tuple(text.split(","))
    unknown = [suite for suite in suites if suite not in SUITES]
    if unknown:
        raise argparse.ArgumentTypeError(f"unknown release {', '.join(unknown)}. Use {', '.join(SUITES)}.")
    return suites


def _timeout(target: argparse.ArgumentParser) -> None:
    target.add_argument(
        "--timeout",
        type=float,
        default=DEFAULT_TIMEOUT,
        metavar="S",
        help=f"timeout for the boot of a node, in seconds (default: {DEFAULT_TIMEOUT:.0f})",
    )


def _fault_parsers(top: argparse.ArgumentParser) -> None:
    kinds = top.add_subparsers(dest="fault", required=True)
    partition = kinds.add_parser("partition", help="isolate nodes from the other nodes; they still reach each other")
    partition.add_argument("nodes", nargs="+", metavar="NODE")
    loss = kinds.add_parser("loss", help="drop a percentage of the packets of nodes")
    loss.add_argument("nodes", nargs="+", metavar="NODE")
    loss.add_argument("percent", type=float, metavar="PERCENT")
    drop = kinds.add_parser("drop", help="drop the packets of one protocol or port")
    drop.add_argument("nodes", nargs="+", metavar="NODE")
    drop.add_argument("--proto", dest="protocol", required=True, choices=fault.PROTOCOLS)
    drop.add_argument("--port", type=int, metavar="N", help="destination port, for tcp and udp")
    for kind in (loss, drop):
        kind.add_argument("--direction", choices=fault.DIRECTIONS, default="both", help="direction, seen from the node (default: both)")
    for kind in (partition, loss, drop):
        kind.add_argument("--controller", action="store_true", help="also drop packets from and to the controller (SSH)")
        kind.add_argument("--nic", type=int, metavar="K", help="only network card K (the first is 0)")
    heal = kinds.add_parser("heal", help="end the network faults of these nodes, or all faults")
    heal.add_argument("nodes", nargs="*", metavar="NODE")
    kill = kinds.add_parser("kill", help="stop nodes at once, as a power failure does")
    kill.add_argument("nodes", nargs="+", metavar="NODE")
    destroy = kinds.add_parser("destroy", help="kill nodes and delete their disks; they start as new machines")
    destroy.add_argument("nodes", nargs="+", metavar="NODE")
    start = kinds.add_parser("start", help="start killed nodes again, with their disks")
    start.add_argument("nodes", nargs="+", metavar="NODE")
    _timeout(start)


def _node_of(lab: Lab, name: str) -> str:
    if name not in lab.nodes:
        raise LabError(f"Lab {lab.name!r} has no node {name}. Its nodes are {', '.join(lab.nodes)}.")
    return name


def _up(args: argparse.Namespace) -> int:
    began = time.monotonic()
    options = {key: getattr(args, key) for key in vars(Options()) if getattr(args, key) is not None}
    lab = lifecycle.up(args.name, args.nodes, options, args.timeout, _print)
    _print(f"lab {lab.name}: {len(lab.nodes)} nodes running after {time.monotonic() - began:.0f} s, network namespace {lab.netns}")
    return 0


def _down(args: argparse.Namespace) -> int:
    lifecycle.down(args.name, _print)
    return 0


def _status(args: argparse.Namespace) -> int:
    lab = state.load(args.name)
    if args.json:
        _print(json.dumps(lifecycle.status(lab) if lab else None, indent=1))
        return 0 if lab else 3
    if lab is None:
        _print(f"lab {args.name} is not running")
        return 3
    shown = lifecycle.status(lab)
    options = shown["options"]
    _print(f"lab {lab.name}: {', '.join(options['suites'])}{' bare' if options['bare'] else ''}, MTU {options['mtu']}, netns {lab.netns}")
    for name, node in shown["nodes"].items():
        boot = f"boot {node['boot_seconds']:.0f} s" if node["boot_seconds"] is not None else ""
        docker = f"docker {node['docker']}" if node["docker"] else ""
        failed = f"FAILED {' '.join(node['failed_units'])}" if node["failed_units"] else ""
        _print("  ".join(["", f"{name:7}{node['state']:8}{' '.join(node['addresses'])}", boot, docker, failed]).rstrip())
    for line in shown["faults"]:
        _print(f"  fault  {line}")
    return 0


def _ssh(args: argparse.Namespace) -> int:
    lab = state.need(args.name)
    access.become(lab, _node_of(lab, args.node), [])
    return 255


def _exec(args: argparse.Namespace) -> int:
    lab = state.need(args.name)
    access.become(lab, _node_of(lab, args.node), args.argv)
    return 255


def _inventory(args: argparse.Namespace) -> int:
    lab = state.need(args.name)
    text = inventory.text(list(lab.nodes), args.managers, key=image.ssh_key(), ssh_args=access.ansible_args(lab), nics=lab.options.nics)
    sys.stdout.write(text)
    return 0


def _netns(args: argparse.Namespace) -> int:
    _print(state.need(args.name).netns)
    return 0


def _image(args: argparse.Namespace) -> int:
    kernel = None if args.cloud else kernels.best(_report)
    _print(str(image.ensure(args.suite, kernel, bare=args.bare, report=_report)))
    return 0


def _kernel(args: argparse.Namespace) -> int:
    kernels.build(_print)
    return 0


def _registry(args: argparse.Namespace) -> int:
    lab = state.need(args.name)
    require(REGISTRY_PROGRAMS, {})
    programs = {name: layers.programs_of(name, args.programs) for name in args.images}
    built = {name: layers.ensure(name, programs[name], _print) for name in args.images}
    with state.locked(state.STATE_ROOT / f"{lab.name}.lock"):
        registry.serve(lab, built, _print)
    _print(f"Set engine_daemon: {{registry-mirrors: [{registry.URL}]}} in the inventory.")
    return 0


def _packages(args: argparse.Namespace) -> int:
    lab = state.need(args.name)
    require(PACKAGES_PROGRAMS, {})
    packages.offer(lab, args.packages, _print)
    return 0


def _unpack(args: argparse.Namespace) -> int:
    _print(str(packages.unpacked(args.packages)))
    return 0


def _runner(args: argparse.Namespace) -> int:
    lab = state.need(args.name)
    require(BUILD_PROGRAMS | REGISTRY_PROGRAMS, {})
    for name, value in runner.prepare(lab, _report).items():
        _print(f"{name}={value}")
    return 0


def _nfs(args: argparse.Namespace) -> int:
    nfs.install(state.need(args.name), _print)
    return 0


def _fault(args: argparse.Namespace) -> int:
    with state.locked(state.STATE_ROOT / f"{state.check_name(args.name)}.lock"):
        lab = state.need(args.name)
        for name in args.nodes:
            _node_of(lab, name)
        if args.fault == "kill":
            for name in args.nodes:
                _print(f"{name} stopped" if lifecycle.stop(lab, name) else f"{name} was not running")
        elif args.fault == "destroy":
            for name in args.nodes:
                lifecycle.destroy(lab, name)
                _print(f"{name} destroyed")
        elif args.fault == "start":
            lifecycle.start(lab, args.nodes, args.timeout, _print)
        elif args.fault == "heal":
            _print(f"{fault.heal(lab, args.nodes)} faults ended")
        else:
            keys = ("percent", "protocol", "port", "direction", "controller", "nic")
            values = {key: getattr(args, key) for key in keys if hasattr(args, key)}
            new = fault.Fault(kind=args.fault, nodes=tuple(args.nodes), **values)
            fault.add(lab, new)
            _print(new.describe())
    return 0


_COMMANDS = {
    "up": _up,
    "down": _down,
    "status": _status,
    "ssh": _ssh,
    "exec": _exec,
    "inventory": _inventory,
    "netns": _netns,
    "image": _image,
    "kernel": _kernel,
    "registry": _registry,
    "packages": _packages,
    "unpack": _unpack,
    "runner": _runner,
    "nfs": _nfs,
    "fault": _fault,
}


def main(argv: Sequence[str]) -> int:
    """Run a command. Returns the exit status: 0 success, 1 error (message on stderr), 2 wrong usage, 3 the lab is not running."""
    args = parser().parse_args(argv)
    try:
        require_root()
        return _COMMANDS[args.command](args)
    except LabError as error:
        print(f"lab: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print("lab: interrupted. `lab up` continues, `lab down` removes the lab.", file=sys.stderr)
        return 130
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 1
