#!/bin/sh
# A stack for the lab, beside stack-systole.sh. Nodes 1 to 3 are the cluster, 4, 5 and 7 run pacemaker-remoted, and 6 runs
# `systoled remote`.
set -e
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=/dev/null # lab/lib.sh writes it when it deploys the stack
. "$here/stack.env"
export JAVA_HOME

prepare_cluster_node() {
  sed -i -z 's/  node {\n    name: node[4-9][^}]*}\n//g' /etc/corosync/corosync.conf
  [ -n "${SYSTOLE_CONTAINERS:-}" ] || return 0
  # A node that loses its power loses its containers, too.
  mount -t tmpfs tmpfs /var/lib/containers
  mount -t tmpfs tmpfs /etc/containers
  echo '{"default": [{"type": "insecureAcceptAnything"}]}' >/etc/containers/policy.json
  printf '%s\n' '[storage]' 'driver="vfs"' 'graphroot="/var/lib/containers/storage"' 'runroot="/run/containers/storage"' \
    >/etc/containers/storage.conf
  printf '%s\n' '[containers]' 'cgroups="disabled"' 'default_ulimits=["nofile=1024:1024", "nproc=1024:1024"]' \
    'log_driver="k8s-file"' '[engine]' 'runtime="crun"' 'cgroup_manager="cgroupfs"' 'events_logger="none"' \
    >/etc/containers/containers.conf
  # The image has little more than pacemaker-remoted. The bundle gives it the node's /usr.
  root=$(mktemp -d)
  mkdir -p "$root/etc/pacemaker" "$root/usr" "$root/run/crm" "$root/var/log" "$root/tmp"
  ln -s usr/bin usr/sbin usr/lib usr/lib64 "$root/"
  ln -s ../run "$root/var/run"
  cp /etc/passwd /etc/group "$root/etc/"
  cp "$here/remoted/usr/sbin/pacemaker-remoted" "$root/"
  tar -C "$root" -c . | podman import --quiet - localhost/replica:latest
}

start_remote() {
  setsid "$@" </dev/null >>/var/log/pacemaker/remote.log 2>&1 &
  echo $! >/run/remote.pid
}

[ "$1" != boot ] || mount --bind "$here/keys" /etc/pacemaker
case $(hostname):$1 in
node[1-3]:*)
  [ "$1" != boot ] || prepare_cluster_node
  exec "$here/stack-systole.sh" "$1"
  ;;
*:stop)
  kill -TERM "$(cat /run/remote.pid)"
  tail --pid="$(cat /run/remote.pid)" --sleep-interval=0.1 --follow /dev/null
  ;;
node6:*)
  cat >/var/lib/pacemaker/systole.xml <<X
<systole cluster="lab" node="node6" state="/var/lib/pacemaker/systole" log="/var/log/pacemaker/systole">
  <engine type="remote" address="node6"/>
</systole>
X
  home=$here/systole
  [ -e /var/lib/pacemaker/upgraded ] || home=${SYSTOLE_BEFORE_UPGRADE:-$home}
  start_remote "$home/bin/systoled" remote --config /var/lib/pacemaker/systole.xml
  ;;
*) start_remote "${SYSTOLE_REMOTED:-$here/remoted/usr/sbin/pacemaker-remoted}" ;;
esac
