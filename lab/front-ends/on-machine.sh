#!/bin/bash
# Installs an image in the place of Pacemaker, starts three nodes, and runs a list of commands on them:
#   on-machine.sh LIST RESULT_FOLDER [IMAGE]      without an image the nodes run Pacemaker
# It changes /usr and /etc, so `run` calls it in a private machine.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
list=$1 result=$2 image=${3:-}
units=/usr/lib/systemd/system
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8
if [ "$(findmnt -no SOURCE /usr | tail -n 1)" != private-machine ]; then
  echo "on-machine.sh runs only in a private machine" >&2
  exit 1
fi

# Only the agents of Pacemaker's packages stay.
remove_pacemaker() {
  local package file
  for package in $(dpkg-query -W -f='${source:Package} ${Package}\n' | awk '$1 == "pacemaker" { print $2 }'); do
    dpkg -L "$package" | sed -E '\,^/usr/lib/ocf/|/fence_,d' | while read -r file; do
      [ -d "$file" ] || rm -f "$file"
    done
  done
  find /usr/lib/pacemaker /usr/share/pacemaker -depth -type d -empty -delete
}

install_systole() {
  local command
  cp -a "$image" /usr/lib/systole
  rm -rf /usr/lib/systole/rootfs
  for command in /usr/lib/systole/bin/*; do
    [[ $command == */systole-* ]] || ln -sf "../lib/systole/bin/${command##*/}" /usr/sbin/
  done
  tar -C "$image/rootfs" -c --exclude usr/lib/ocf usr | tar -C / -x --keep-directory-symlink --no-overwrite-dir
  # As with the package, Pacemaker's agents stay.
  tar -C "$image/rootfs" -c usr/lib/ocf | tar -C / -x --keep-directory-symlink --skip-old-files
  cp "$image"/units/* $units/
  ln -sf systole.service $units/pacemaker.service # as `systemctl enable` does
  # The nodes find the JDK where the launchers look for a package's runtime.
  ln -s "$JAVA_HOME" /usr/lib/systole/runtime
  env -u SYSTOLE_ARCHIVE /usr/lib/systole/bin/systole-archive --if-missing ||
    echo "no class archives: commands start more slowly"
}

echo hacluster:secret | chpasswd
if [ -n "$image" ]; then
  remove_pacemaker
  install_systole
fi

cp -r "$here/../nodes/." /tmp/lab/
cp "$here/stack.sh" /tmp/lab/
shopt -s nullglob
cp -a $units/{corosync.service,pcsd*.service,pacemaker*,systole*} /tmp/lab/lib/units/
printf '[Unit]\nDescription=network\nDefaultDependencies=no\n' >/tmp/lab/lib/units/network-online.target
LAB_TOKEN=3000 LAB_INIT=systemd LAB_STACK=/tmp/lab/stack.sh /tmp/lab/cluster.sh up 3 >/dev/null

status=0
"$here/check_list.py" "$list" "$result/transcript" || status=$?
for node in /tmp/lab/nodes/*; do
  cp -r "$node/var/log" "$result/${node##*/}"
done
exit $status
