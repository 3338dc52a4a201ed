"""RPMs with the names, dependencies, paths and scriptlets of those that RHEL and SUSE have."""
from harness.debian import Node
from packaged.files import rpm_files

# What the distribution provides. The node has these programs and libraries from Debian.
SYSTEM = """Provides: /bin/sh, /usr/sbin/useradd, /usr/sbin/groupadd, coreutils, findutils, grep
Provides: sed, systemd, util-linux = 2.37.4, corosync = 3.1.8, resource-agents
Provides: libcpg.so.4()(64bit), libquorum.so.5()(64bit), libcmap.so.4()(64bit)
Provides: libvotequorum.so.8()(64bit)
""" + "".join(f"Provides: libc.so.6(GLIBC_2.{minor})(64bit)\n" for minor in range(2, 35))
# pcs of RHEL 9, crmsh of SUSE, and booth.
FRONT_ENDS = """Requires: pcmk-cluster-manager >= 2.1.0, pcmk-cluster-manager < 3.0.0
Requires: pacemaker-cli >= 2.1.0, pacemaker-cli < 3.0.0, pacemaker, pacemaker-ticket-support >= 2.0
"""
HEADS = {"pacemaker": "Requires: pacemaker-cli = %{version}-1\n"
                      "Provides: pcmk-cluster-manager = %{version}-1\n"
                      "Provides: pacemaker-ticket-support = 2.0\n",
         "pacemaker-cli": "Requires: pacemaker-schemas\n"}
UNIT_SCRIPTLETS = """%preun
[ $1 != 0 ] || systemctl --no-reload disable --now pacemaker.service
%postun
[ $1 = 0 ] || systemctl try-restart pacemaker.service || true
"""
UNIT = r"[Service]\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n"


def spec(name: str, version: str, head: str, files: list[str]) -> str:
    """Each file names the version, but for the unit."""
    texts = {path: UNIT if path.endswith(".service") else f"# Pacemaker {version}\\n"
             for path in files}
    install = "".join(f"printf '{text}' | install -D -m 644 /dev/stdin %{{buildroot}}{path}\n"
                      for path, text in texts.items())
    listed = "".join(f"{'%config(noreplace) ' * path.startswith('/etc')}{path}\n" for path in files)
    return ("%global __os_install_post %{nil}\n"
            f"Name: {name}\nVersion: {version}\nRelease: 1\nSummary: stand-in\nLicense: MIT\n"
            f"BuildArch: noarch\nAutoReqProv: no\n{head}%description\nstand-in\n%install\n{install}"
            f"{UNIT_SCRIPTLETS * (name == 'pacemaker')}%files\n{listed}")


def build(node: Node) -> None:
    """Puts them into the folders `system`, `java`, `2.1.7` and `2.1.9` of root's home."""
    specs = [("system", spec("distribution", "9", SYSTEM, [])),
             ("system", spec("front-ends", "1", FRONT_ENDS, [])),
             *(("java", spec("java-25-openjdk-headless", f"25.0.{n}", "", [])) for n in (1, 2)),
             *((version, spec(name, version, HEADS.get(name, ""), files))
               for version in ("2.1.7", "2.1.9") for name, files in rpm_files().items())]
    for folder, text in specs:
        (node.tree / "root/stand-in.spec").write_text(text)
        node.run(f"rpmbuild -bb stand-in.spec; mkdir -p {folder}; mv rpmbuild/RPMS/*/* {folder}")
