#!/bin/bash
# The first process of a node. It makes the node's own mounts, and then becomes tini or systemd.
#   node-init.sh NAME STACK_SCRIPT AUTOSTART(0|1) INIT(tini|systemd) BOOT_DELAY
# Outside the node's namespaces, the mounts below would hide the machine's own /run, /tmp and /proc.
[ $$ = 1 ] || { echo "node-init.sh: only cluster.sh starts this script, in the namespaces of a node" >&2 && exit 2; }
name=$1 stack=$2 autostart=$3 init=$4 delay=$5
disk=/tmp/lab/nodes/$name
# The machine's /proc is still mounted, so this is the pid that the machine knows.
read -r outer_pid _ </proc/self/stat

# systemd writes to /dev.
own_devices() {
  local device stage=/run/stage
  mount -t tmpfs -o mode=755 tmpfs $stage
  for device in null zero full random urandom tty; do
    touch $stage/$device
    mount --bind /dev/$device $stage/$device
  done
  mkdir $stage/{pts,shm,mqueue}
  mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts $stage/pts
  ln -s pts/ptmx $stage/ptmx
  ln -s /proc/self/fd $stage/fd
  ln -s fd/0 $stage/stdin
  ln -s fd/1 $stage/stdout
  ln -s fd/2 $stage/stderr
  touch $stage/console
  mount --bind /dev/null $stage/console
  mount --move $stage /dev
}

# An empty /tmp that still shows the lab's folder.
own_tmp() {
  mount -t tmpfs -o mode=1777,size=512m tmpfs /run/stage
  mkdir /run/stage/lab
  mount --bind /tmp/lab /run/stage/lab
  mount --move /run/stage /tmp
  rmdir /run/stage
}

hostname "$name"
umask 022
umount -R /run/netns 2>/dev/null
mount -t tmpfs -o mode=755,size=256m tmpfs /run
mkdir -m 1777 /run/lock
mkdir /run/lab-state /run/stage
mount --bind "$disk/state" /run/lab-state
[ "$init" != systemd ] || own_devices
mount -t tmpfs -o mode=1777,size=512m tmpfs /dev/shm
for path in etc/hosts etc/hostname etc/corosync var/lib/corosync var/lib/pacemaker var/log; do
  mount --bind "$disk/$path" /$path
done
own_tmp
mount -t sysfs sysfs /sys
mount -t proc proc /proc
# A node must not reset the real machine.
[ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
# With the load of all nodes together, Pacemaker would run one action at a time.
echo '0.00 0.00 0.00 1/1 1' >/run/loadavg
mount --bind /run/loadavg /proc/loadavg
install -d -m 750 -o hacluster -g haclient /run/crm
mkdir -m 1755 /run/resource-agents
echo "$outer_pid" >"$disk/pid"
cd / || exit

clean=(env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8)
if [ "$init" = systemd ]; then
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  # systemd may change the settings of the node's network, but not those of the machine.
  mount --bind /proc/sys /proc/sys
  mount -o remount,bind,ro /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,rw /proc/sys/net
  mkdir -p /run/systemd/system /run/dbus
  printf 'STACK=%s\nAUTO=%s\nDELAY=%s\n' "$stack" "$autostart" "$delay" >/run/lab-stack.env
  exec "${clean[@]}" container=lab SYSTEMD_UNIT_PATH=/run/systemd/system:/run/systemd/transient:/tmp/lab/lib/units \
    /lib/systemd/systemd --system --unit=lab.target --log-target=console --show-status=yes
fi
[ "$autostart" = 1 ] || exec "${clean[@]}" tini -- sleep infinity
exec "${clean[@]}" tini -- sh -c "sleep $delay; $stack boot; exec sleep infinity"
