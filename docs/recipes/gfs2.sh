#!/bin/sh
# shellcheck disable=SC1010 # "then" is a word of the order constraints
# GFS2 on a shared volume group, mounted on every node.
# The steps are in /usr/share/doc/systole/recipes/gfs2.md.
set -e

# Without quorum GFS2 cannot be unmounted, so an attempt would only get the node fenced.
systole options set no-quorum-policy=freeze

# The kernel keeps the locks of a daemon that has failed. Only a reboot frees them.
systole resource create dlm ocf:pacemaker:controld --op 'monitor interval=30s timeout=60s on-fail=fence' \
  --group locks
systole resource create lvmlockd ocf:heartbeat:lvmlockd --op 'monitor interval=30s timeout=90s on-fail=fence' \
  --group locks
systole resource clone locks --meta interleave=true

systole resource create shared-volume ocf:heartbeat:LVM-activate vgname=shared lvname=data \
  vg_access_mode=lvmlockd activation_mode=shared --op 'monitor interval=30s timeout=90s' --group shared
# The monitor waits while GFS2 waits for a fencing, so its timeout must be longer than that.
systole resource create shared-files ocf:heartbeat:Filesystem device=/dev/shared/data directory=/srv/shared \
  fstype=gfs2 options=noatime --op 'monitor interval=20s timeout=120s on-fail=fence' --group shared
# Stopped at first: the volume group can only be made when the lock managers run.
systole resource clone shared --meta interleave=true --meta target-role=Stopped

systole constraint add order locks-clone then shared-clone id=shared-after-locks
systole constraint add colocation shared-clone with locks-clone id=shared-with-locks
