"""Pacemaker's own commands on a remote node. Each write is checked on a cluster node."""
import os
import time
from xml.etree import ElementTree

from harness.waiting import Failure, expect
from remote.site import Site

NODE = "node4"
FOLDER = os.path.dirname(os.environ.get("SYSTOLE_REMOTED") or "/usr/sbin/")
JOB = f"job-{NODE}"
SPARE = "<primitive id='spare' class='ocf' provider='pacemaker' type='Dummy'/>"
# A command, and a text of its output.
READS = (
    ("crm_mon -1", "Current DC: node"),
    ("crm_mon -1 --output-as=xml", f'<resource id="{JOB}"'),
    ("crm_resource --list", JOB),
    (f"crm_resource --locate -r {JOB}", f"running on: {NODE}"),
    (f"crm_resource -r {JOB} -g state", "/run/lab-state"),
    (f"crm_resource --constraints -r {JOB}", f"{JOB}-on-{NODE}"),
    ("crm_resource --why", f"{JOB} is running"),
    ("crm_resource --wait && echo idle", "idle"),
    ("crm_simulate -LR", f"Started {NODE}"),
    ("cibadmin -Q >/tmp/all.xml; crm_simulate -x /tmp/all.xml -S", f"Started {NODE}"),
    ("crm_verify -L && echo valid", "valid"),
    (f"crm_failcount -G -r {JOB} -N {NODE}", "value=0"),
    (f"crm_standby -G -N {NODE}", "off"),
    ("crm_node -l", "node2"),
    ("crm_node -q", "1"),
    ("crmadmin -N", "node3"),
    ("crmadmin -D", "Designated Controller is: node"),
    ("for n in 1 2 3; do crmadmin -S node$n; done", "S_NOT_DC"),
    ("stonith_admin -L", "power"),
    ("stonith_admin -l node2", "power"),
    ("stonith_admin -Q power && echo works", "works"),
    ("stonith_admin -F nowhere || echo refused", "refused"),
)
RACK = "//node[@uname='node1']//nvpair[@name='rack']"
EDIT = "cibadmin -Q | tee /tmp/old.xml >/tmp/new.xml; CIB_file=/tmp/new.xml crm_attribute"
# A command, and a path that the CIB then has, or after "!" lacks.
WRITES = (
    (f'cibadmin -C -o resources -X "{SPARE}"', "//lrm_rsc_op[@operation_key='spare_start_0']"),
    ("crm_resource -r spare -p fake -v 1", "//nvpair[@name='fake'][@value='1']"),
    ("crm_resource -r spare -d fake", "!//nvpair[@name='fake']"),
    ("crm_resource -r spare --ban -N node2", "//rsc_location[@rsc='spare']"),
    ("crm_resource -r spare --clear", "!//rsc_location[@rsc='spare']"),
    ("crm_resource -r spare --restart", "//primitive[@id='spare']"),
    ("crm_resource -r spare --fail -N $(crm_resource -r spare -WQ)",
     "//nvpair[@name='fail-count-spare#asyncmon_0']"),
    ("crm_resource -r spare --cleanup",
     "!//nvpair[@name='fail-count-spare#asyncmon_0']"),
    ("crm_resource -r spare --meta -p target-role -v Stopped",
     "!//*[@operation_key='spare_start_0']"),
    ("crm_resource -r spare --refresh", "!//*[@operation_key='spare_stop_0']"),
    ("crm_resource -r spare -t primitive --delete", "!//primitive[@id='spare']"),
    (f"crm_resource --refresh -N {NODE}",
     f"//*[@on_node='{NODE}'][@operation_key='{JOB}_monitor_0'][@rc-code='0']"),
    ("crm_ticket -t here --grant --force", "//ticket_state[@granted='true']"),
    ("crm_ticket -t here --cleanup --force", "!//ticket_state"),
    ("attrd_updater -n shade -U 1; attrd_updater -n shadow -U 1", "//nvpair[@name='shadow']"),
    (f"crm_attribute -l reboot -N {NODE} -P '^shad' -v 2",
     "//nvpair[@name='shade'][@value='2']"),
    (f"crm_attribute -l reboot -N {NODE} -P '^shad' -D", "!//nvpair[@name='shadow']"),
    (f"{EDIT} -N node1 -n rack -v 1; cibadmin -R -x /tmp/new.xml", f"{RACK}[@value='1']"),
    (f"{EDIT} -N node1 -n rack -v 2; cibadmin -R -o configuration -x /tmp/new.xml",
     f"{RACK}[@value='2']"),
    (f"{EDIT} -N node1 -n rack -v 3; crm_diff -u -o /tmp/old.xml -n /tmp/new.xml | cibadmin -P -p",
     f"{RACK}[@value='3']"),
    (f"cibadmin -M --xpath \"{RACK}\" -X '<nvpair value=\"4\"/>'", f"{RACK}[@value='4']"),
    ("crm_shadow -b -c try; CIB_shadow=try crm_attribute -N node1"
     " -n rack -v 5; crm_shadow -C try --force", f"{RACK}[@value='5']"),
    ("cibadmin --delete-all --force --xpath \"//nvpair[@name='rack']\"", "!//nvpair[@name='rack']"),
)


def run_there(site: Site, command: str) -> str:
    return site.script(NODE, f"export PATH={FOLDER}:/usr/sbin:/usr/bin CIB_shadow_dir=/tmp;"
                             f" {command}")


def versions(site: Site) -> list[str | None]:
    root = ElementTree.fromstring(site.run("cibadmin -Q --no-children"))
    return [root.get("crm_feature_set"), root.get("validate-with")]


def release(site: Site) -> str:
    return run_there(site, "crm_mon --version").splitlines()[0]


def read(site: Site, command: str, text: str) -> None:
    if text not in (output := run_there(site, command)):
        raise Failure(f"it does not print '{text}' but: {output}")


def write(site: Site, command: str, path: str) -> None:
    run_there(site, command)
    site.until(f"{'! ' * path.startswith('!')}cibadmin -Q --xpath \"{path.lstrip('!')}\"")
    site.settle()


def check(site: Site) -> None:
    site.note(release(site))
    own, wrong = versions(site), []
    for attempt, rows in ((read, READS), (write, WRITES)):
        for row in rows:
            try:
                attempt(site, *row)
            except Failure as failure:
                wrong.append(f"`{row[0]}`: {failure}")
    if wrong:
        raise Failure("\n".join(wrong))
    expect(versions(site), own, "the feature set and the schema")
    site.heal()
    fence(site)


def fence(site: Site) -> None:
    since = time.time()
    run_there(site, "stonith_admin --reboot NODE5")
    expect(site.fenced(since), ["node5"], "fenced")
    expect("node5" in run_there(site, "stonith_admin --history node5"), True, "the history")
    run_there(site, "stonith_admin --history '*' --cleanup")
    expect(site.run("stonith_admin --history node5 --verbose --quiet").strip(), "", "the history")
    site.heal()
