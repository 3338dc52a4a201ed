"""DRBD with ext4, and DLM with GFS2, on two nodes. DRBD's primary loses its power."""
from harness.configuration import device, group, pairs
from harness.kernels import KernelNode
from harness.waiting import expect
from kernels.site import Site

PREPARE = """
cat >/etc/drbd.conf <<X
global { usage-count no; }
resource r0 {
  device /dev/drbd0; disk /dev/ubdb; meta-disk internal;
  disk { fencing resource-and-stonith; c-min-rate 20M; resync-rate 20M; }
  net { ping-timeout 100; }
  handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.sh";
    after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
  }
  on node1 { address 192.0.2.11:7788; }
  on node2 { address 192.0.2.12:7788; }
}
X
mkdir -p /drbd /gfs /etc/dlm
printf '%s\\n' drbd dlm gfs2 >/etc/modules-load.d/storage.conf
for name in dlm-control dlm-monitor dlm_plock; do
  echo "L+ /dev/misc/$name - - - - ../$name"
done >/etc/tmpfiles.d/dlm.conf
modprobe -a drbd dlm gfs2
systemd-tmpfiles --create dlm.conf
drbdadm create-md --force r0
drbdadm up r0
"""
FORMAT = """
drbdadm wait-connect r0
drbdadm new-current-uuid --clear-bitmap r0/0
drbdadm primary r0
mkfs.ext4 -q -E nodiscard /dev/drbd0 32M
drbdadm secondary r0
mkfs.gfs2 -qOK -p lock_dlm -t lab:gfs -j 2 -J 8 /dev/ubdc
"""
CONSTRAINT = "cibadmin -Q -o constraints | grep drbd-fence-by-handler"
WHOLE = "grep -w /gfs /proc/mounts && grep UpToDate/UpToDate /proc/drbd"


def ocf(name: str, provider: str, kind: str, **parameters: str) -> str:
    return (f"<primitive id='{name}' class='ocf' provider='{provider}' type='{kind}'>"
            f"{pairs('instance_attributes', name, parameters)}<operations>"
            f"<op id='{name}-monitor' name='monitor' interval='120s'/></operations></primitive>")


def clone(name: str, inner: str, **meta: str) -> str:
    return f"<clone id='{name}'>{pairs('meta_attributes', name, meta)}{inner}</clone>"


def configure(site: Site) -> None:
    site.each(PREPARE)
    site.run(FORMAT)
    site.each("drbdadm down r0")
    site.form()
    site.run("crm_attribute -t op_defaults -n timeout -v 200s;"
             "crm_attribute -t rsc_defaults -n resource-stickiness -v 100")
    locks = (ocf("dlm", "pacemaker", "controld") + ocf(
        "gfs", "heartbeat", "Filesystem", device="/dev/ubdc", directory="/gfs", fstype="gfs2"))
    site.add(
        device("fence_machine", site.names)
        + clone("shared", group("locks", locks), interleave="true")
        + clone("mirror", ocf("drbd", "linbit", "drbd", drbd_resource="r0"), promotable="true",
                notify="true")
        + ocf("ext", "heartbeat", "Filesystem", device="/dev/drbd0", directory="/drbd",
              fstype="ext4"),
        "<rsc_colocation id='with' rsc='ext' with-rsc='mirror' with-rsc-role='Promoted'"
        " score='INFINITY'/><rsc_order id='after' first='mirror' first-action='promote' then='ext'"
        " then-action='start'/>")


def trial(site: Site) -> None:
    """One fencing serves DRBD, DLM and the cluster, and no synced data are lost."""
    configure(site)
    for name in site.names:
        site.until(WHOLE, name)
    site.settle()
    kept, lost = sorted(site.backend.nodes, key=lambda node: "/drbd" in node.run("mount"))
    lost.run("mountpoint /drbd; echo before | tee /drbd/file >/gfs/file; sync")
    site.asked = kept.name
    site.switch("off", lost.name)
    kept.run("grep before /gfs/file; echo after >>/gfs/file", seconds=600)
    expect(lost.is_on(), True, "a reboot before GFS2 goes on")
    site.until("grep before /drbd/file")
    site.note("both file systems have their data")
    site.run("journalctl | grep 'crm-fence-peer.*constraint.*drbd-fence-by-handler'")
    site.await_return(lost)
    site.until(WHOLE, lost.name)
    site.until(f"! {CONSTRAINT}")
    expect(lost.run("cat /gfs/file").split(), ["before", "after"], "the file on GFS2")
    site.run("! dlm_stonith -n 9")
    expect(site.backend.power_cuts(), 1, "losses of power")
    old_fencing_does_not_count(site, lost)


def old_fencing_does_not_count(site: Site, returned: KernelNode) -> None:
    """The clock is set back, so the last fencing has a later date than the failure."""
    site.run("date -s '-1 hour'; printf 'node=%s\\nfail_time=%s\\n'"
             f" {returned.name.removeprefix('node')} $(date +%s) | dlm_stonith")
    expect(site.backend.power_cuts(), 2, "losses of power after DLM's second request")
