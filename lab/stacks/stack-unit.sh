#!/bin/sh
# A stack for nodes with systemd, beside stack-systole.sh: Corosync, and Systole under the unit of its image.
set -e
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=/dev/null # lab/lib.sh writes it when it deploys the stack
. "$here/stack.env"
[ "$1" = boot ] || exec systemctl "$1" systole

disk=$here/$(hostname).loop # the number of a loop device for the state folder
if [ -e "$disk" ]; then
  mknod /dev/state b 7 "$(cat "$disk")"
  mount /dev/state /var/lib/pacemaker
fi
"$here/stack-systole.sh" configure
start="$here/systole/bin/systoled node --config /var/lib/pacemaker/systole.xml"
# These daemons share their processors with the trial that watches them.
sed "/^Nice=/d; s|^ExecStart=.*|Environment=JAVA_HOME=$JAVA_HOME\nExecStart=$start|" \
  "$here/systole/units/systole.service" >/run/systemd/system/systole.service
systemctl daemon-reload
corosync
systemctl start systole
