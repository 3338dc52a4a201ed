#!/bin/sh
# Runs before our package of that name replaces Pacemaker's, which takes this for an update and would leave its daemons running.
set -e
if [ -d /run/systemd/system ] && [ -f /usr/sbin/pacemakerd ] && [ ! -L /usr/sbin/pacemakerd ]; then
  systemctl stop pacemaker.service
fi
