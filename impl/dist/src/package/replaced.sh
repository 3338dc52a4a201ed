#!/bin/sh
# Runs after the package that replaces Pacemaker was installed or upgraded.
set -e
/usr/lib/systole/libexec/cib-folder
# pcs and crmsh write the key of remote nodes there.
[ -d /etc/pacemaker ] || install -d -m 750 -g haclient /etc/pacemaker
# `crm cluster init` makes keys as this user, whose home belongs to root.
keys=$(getent passwd hacluster | cut -d: -f6)/.ssh
[ -e "$keys" ] || [ -L "$keys" ] || install -d -m 700 -o hacluster -g haclient "$keys"
# Without its signature, Systole reads the CIB that Pacemaker has left, unless it has had one itself.
[ ! -e /var/lib/pacemaker/cib/cib.xml.sig ] || {
  # The mark of `systole cluster setup` is no CIB.
  if [ -d /var/lib/systole/cib ] && [ -n "$(find /var/lib/systole/cib -type f ! -name new-cluster)" ]; then
    mv /var/lib/pacemaker/cib/cib.xml /var/lib/pacemaker/cib/cib.xml.pacemaker
  fi
  rm /var/lib/pacemaker/cib/cib.xml.sig
}
/usr/lib/systole/libexec/shared-paths claim
