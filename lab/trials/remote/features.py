"""Tools on remote nodes, and a bundle."""
import time

from harness.configuration import pairs
from harness.namespaces import lab
from harness.waiting import expect
from remote.site import REMOTE, Site, location, resource


def count(site: Site, path: str) -> int:
    status = site.backend.status()
    return 0 if status is None else len(status.findall(path))


def restricted(site: Site) -> None:
    """A user on a remote node has the rights of the node's name, not those of its own."""
    def works(line: str) -> bool:
        return site.exec("node4", "setpriv", "--reuid=nobody", "--regid=haclient", "--clear-groups",
                         *f"/usr/sbin/{line}".split()).returncode == 0

    site.cibadmin("--modify", "--allow-create", "-o", "configuration", "-X",
                  "<configuration><acls><acl_role id='reader'><acl_permission id='all' kind='read'"
                  " xpath='/cib'/></acl_role><acl_target id='nobody'><role id='reader'/>"
                  "</acl_target></acls></configuration>")
    site.must("node1", "crm_attribute", "-n", "enable-acl", "-v", "true")
    site.wait(lambda: not works("cibadmin -Q"), "the refusal of a node that no list names")
    site.cibadmin("--create", "-o", "acls", "-X",
                  "<acl_target id='rights-of-node4' name='node4'><role id='reader'/></acl_target>")
    site.wait(lambda: works("cibadmin -Q"), "a read")
    expect(works("crm_attribute -n maintenance-mode -v true"), False, "a change")
    works("attrd_updater -n colour -U red")
    expect("green" in site.must("node4", "/usr/sbin/attrd_updater", "-Qn", "colour"), True,
           "an attribute after a refused update")
    site.must("node1", "crm_attribute", "-n", "enable-acl", "-D")


def tools(site: Site) -> None:
    for node, folder in (("node4", "/usr/sbin/"), ("node6", "")):
        def tool(line: str) -> str:
            return site.script(node, f"timeout 30 {folder}{line}")

        expect(tool("crm_node -n").strip(), node, "crm_node")
        tool("attrd_updater -n colour -U green")
        expect('value="green"' in tool("attrd_updater -n colour -Q"), True, "attrd_updater")
        site.wait(lambda: site.state(node).find(".//*[@value='green']") is not None, "colour")
        tool(f"crm_attribute -N {node} -n rack -v 7")
        expect(tool(f"crm_attribute -N {node} -n rack -G -q").strip(), "7", "crm_attribute")
        expect(f"Started {node}" in tool("crm_mon -1"), True, "crm_mon")

    restricted(site)

    # The agent sets the promotion score on each remote node.
    meta = pairs("meta_attributes", "roles", {"promotable": "true", "promoted-max": "3"})
    site.add(f"<clone id='roles'>{meta}{resource('role', 'Stateful', {})}</clone>",
             "".join(location("roles", node, "-INFINITY") for node in site.names))
    site.wait(lambda: count(site, ".//*[@operation='promote'][@rc-code='0']") == len(REMOTE),
              "a promotion on each remote node")
    site.must("node1", "crm_resource", "-r", "roles", "-m", "-p", "target-role", "-v", "Stopped")
    site.heal()


def bundle(site: Site) -> None:
    """Three replicas with pacemaker-remoted in their containers. The promoted one is lost."""
    def promoted() -> list[str]:
        replicas = [site.state(f"box-{number}") for number in range(3)]
        return [state.get("connection_host", "") for state in replicas
                if state.find(".//*[@operation='promote'][@rc-code='0']") is not None]

    def wait_until_whole() -> None:
        site.wait(lambda: len(promoted()) == 1
                  and count(site, ".//*[@name='master-inner']") == 3, "three replicas")
        site.settle()
        roles = [site.script(node, "podman exec $(podman ps -q) cat /run/inner").strip()
                 for node in site.names]
        expect(sorted(roles), ["Promoted", "Unpromoted", "Unpromoted"], "roles in the containers")

    site.add("<bundle id='box'><podman image='localhost/replica:latest' replicas='3'"
             " promoted-max='1' network='host' run-command='/pacemaker-remoted'/>"
             "<network control-port='3122'/><storage><storage-mapping id='usr' source-dir='/usr'"
             " target-dir='/usr' options='ro'/></storage>"
             + resource("inner", "Stateful", {"state": "/run/inner"}) + "</bundle>",
             "".join(location("box", node, "-INFINITY").replace(
                 "/>", " resource-discovery='never'/>") for node in site.homes))
    wait_until_whole()

    since, host = time.time(), promoted()[0]
    lab("kill", host)
    site.wait(lambda: promoted() not in ([], [host]), "another promoted replica")
    site.heal()
    wait_until_whole()

    # A guest is fenced by the stop of its container.
    site.script(host, "podman kill $(podman ps -q)")
    site.wait(lambda: site.exec(host, "sh", "-c", "podman exec $(podman ps -q) cat /run/inner")
              .returncode == 0, "a new container")
    wait_until_whole()
    expect(site.fenced(since), [host], "fenced")
