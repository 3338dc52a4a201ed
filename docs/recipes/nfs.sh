#!/bin/sh
# shellcheck disable=SC1010 # "then" is a word of the order constraints
# An NFS server on LVM on DRBD, on two nodes.
# The steps are in /usr/share/doc/systole/recipes/nfs.md.
set -e

# DRBD runs on both nodes. The cluster makes one of them the primary.
systole resource create nfs-disk ocf:linbit:drbd drbd_resource=nfs \
  --op 'monitor interval=29s role=Promoted timeout=60s' \
  --op 'monitor interval=31s role=Unpromoted timeout=60s'
systole resource clone nfs-disk --promotable --name nfs-mirror --meta notify=true --meta clone-max=2

systole resource create nfs-volume ocf:heartbeat:LVM-activate vgname=nfs vg_access_mode=system_id \
  --op 'monitor interval=30s timeout=90s' --group nfs
systole resource create nfs-files ocf:heartbeat:Filesystem device=/dev/nfs/data directory=/srv/nfs fstype=ext4 \
  --op 'monitor interval=20s timeout=60s' --op 'stop timeout=60s max-fail-restart=1' --group nfs
# The list of the clients that may reclaim their locks. It is on the volume, so it stops before the unmount.
systole resource create nfs-clients systemd:nfsdcld --op 'monitor interval=30s timeout=100s' --group nfs
# A client reclaims its locks only from a server of the same scope, which by default is the host name.
systole resource create nfs-server ocf:heartbeat:nfsserver nfsv4_only=true nfs_no_notify=true \
  nfs_server_scope=192.0.2.100 --op 'start timeout=90s' --op 'stop timeout=90s' \
  --op 'monitor interval=20s timeout=60s' --group nfs
systole resource create nfs-export ocf:heartbeat:exportfs directory=/srv/nfs/export fsid=0 \
  clientspec=192.0.2.0/24 options=rw,sync,no_root_squash,no_subtree_check rmtab_backup=none \
  --op 'monitor interval=30s timeout=60s' --group nfs
# The address comes last and goes first, so that no client reaches a server without the export.
systole resource create nfs-address ocf:heartbeat:IPaddr2 ip=192.0.2.100 \
  --op 'monitor interval=20s timeout=60s' --op 'stop timeout=60s' --group nfs

systole constraint add colocation nfs with nfs-mirror with-rsc-role=Promoted id=nfs-on-primary
systole constraint add order nfs-mirror then nfs first-action=promote then-action=start id=nfs-after-promotion
