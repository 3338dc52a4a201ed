#!/bin/sh
# A guest of libvirt that moves between the nodes while it runs.
# The steps are in /usr/share/doc/systole/recipes/virtual-machine.md.
set -e

# A stop asks the guest to shut down, and switches it off 5 s before the timeout.
# With --p2p libvirt itself notices a lost target, and ends the migration after about 30 s.
# A migration that takes longer than the timeout of migrate_to ends with a restart of the guest.
systole resource create counter ocf:heartbeat:VirtualDomain config=/etc/libvirt/counter.xml \
  hypervisor=qemu:///system migration_transport=ssh migrate_options=--p2p --meta allow-migrate=true \
  --op 'stop timeout=60s' --op 'migrate_to timeout=300s' --op 'monitor interval=10s timeout=60s'
