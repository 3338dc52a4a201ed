#!/bin/sh
# Runs after the package was installed or upgraded.
set -e
getent group haclient >/dev/null || groupadd --system haclient
# Alert agents run as this user.
getent passwd hacluster >/dev/null || useradd --system --gid haclient --no-create-home hacluster
install -d -m 700 /var/lib/systole
install -d -m 750 /var/log/systole
# Where Pacemaker is installed, its commands stay until `systole takeover --go`.
if [ ! -e /usr/sbin/pacemakerd ] || [ -L /usr/sbin/pacemakerd ]; then
  [ -d /var/lib/pacemaker/cib ] || install -d -m 750 /var/lib/pacemaker/cib
  /usr/lib/systole/libexec/shared-paths claim
fi
/usr/lib/systole/bin/systole-archive || echo "systole: for quick starts, run /usr/lib/systole/bin/systole-archive"
[ ! -d /run/systemd/system ] || {
  systemctl daemon-reload
  # Its jars were replaced. It holds no resources, so it can restart at any time.
  systemctl try-restart --no-block systole-console.service
}
