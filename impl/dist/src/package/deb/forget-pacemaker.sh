#!/bin/sh
# A purge of Pacemaker's package removes the links that are recorded here. They now start Systole at boot.
set -e
rm -f /var/lib/systemd/deb-systemd-helper-enabled/pacemaker.service.dsh-also \
  /var/lib/systemd/deb-systemd-helper-enabled/multi-user.target.wants/pacemaker.service
