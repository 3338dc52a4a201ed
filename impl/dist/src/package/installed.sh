#!/bin/sh
# Runs after the package was installed or upgraded.
set -e
getent group haclient >/dev/null || groupadd --system haclient
# Alert agents run as this user. crmsh keeps keys in its home.
getent passwd hacluster >/dev/null ||
  useradd --system --gid haclient --no-create-home --home-dir /var/lib/pacemaker --shell /usr/sbin/nologin hacluster
install -d -m 700 /var/lib/systole
install -d -m 750 /var/log/systole
# Where Pacemaker is installed, its commands stay until `systole takeover --go`.
if [ ! -e /usr/sbin/pacemakerd ] || [ -L /usr/sbin/pacemakerd ]; then
  /usr/lib/systole/libexec/cib-folder
  /usr/lib/systole/libexec/shared-paths claim
else
  /usr/lib/systole/libexec/shared-paths repair
fi
