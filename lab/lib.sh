# shellcheck shell=bash disable=SC2154 # ci/lib.sh sets top
# Deploys Systole on the lab's nodes and starts them: `. lab/lib.sh` after ci/lib.sh.
# The lab runs from a copy in /tmp/lab, so a machine has one lab.

readonly lab_folder=$top/lab/nodes
readonly lab_home=/tmp/lab
readonly lab_stack=$lab_home/stack
readonly lab_system_path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
readonly lab_packages=(corosync iproute2 socat tini python3 python3-pytest resource-agents)
# This library fakes the clock of a process.
# shellcheck disable=SC2034 # lab/trials/faults reads it
lab_clock=/usr/lib/$(uname -m)-linux-gnu/faketime/libfaketimeMT.so.1
# The harness and the trials are Python packages. They use the example client of docs/clients.
export PYTHONPATH=$top/lab:$top/lab/trials:$top/docs/clients PYTHONDONTWRITEBYTECODE=1

# Installs the lab's packages and the packages $@. Prints why this machine cannot have nodes and fails, or prints nothing.
machine_obstacle() {
  local command
  if [ "$(id -u)" != 0 ]; then
    echo "the lab needs root, to make namespaces"
    return 1
  fi
  if ! unshare --net --mount --pid --fork true 2>/dev/null; then
    echo "this machine lets us make no namespaces"
    return 1
  fi
  # A machine without Debian's packages may still have the commands.
  have_packages "${lab_packages[@]}" || true
  for command in corosync ip socat tini python3 nsenter; do
    if ! PATH=$lab_system_path command -v "$command" >/dev/null; then
      echo "the lab needs the command $command; install Debian's packages ${lab_packages[*]}"
      return 1
    fi
  done
  if command -v dpkg-query >/dev/null && ! have_packages "$@"; then
    echo "the trial needs Debian's packages $*"
    return 1
  fi
}

# Ends the script with status 77 if this machine cannot have nodes with the packages $@.
need_nodes() {
  local why
  why=$(machine_obstacle "$@") || skip "no lab: $why"
}

# Removes the remains of a lab whose power switch and nodes were killed.
lab_reclaim() {
  local switch=$lab_home/run/power.sock
  [ -S "$switch" ] && ! socat - "UNIX-CONNECT:$switch" <<<list &>/dev/null && [[ $(lab status) != *": on "* ]] || return 0
  rm "$switch"
  lab down
}

# As need_nodes, and also if another program uses the lab.
need_lab() {
  need_nodes "$@"
  lab_reclaim
  [ ! -S "$lab_home/run/power.sock" ] || skip "no lab: it is in use; $lab_home/cluster.sh down ends it"
}

lab() {
  PATH=$lab_system_path "$lab_home/cluster.sh" "$@"
}

# Puts the image $1, the stacks and the agents into the lab. $2 is the argument of systoled: node, supervisor or compact.
lab_deploy() {
  local name
  rm -rf "$lab_stack"
  mkdir -p "$lab_stack"/{field,ocf/resource.d/lab}
  cp -a "$1" "$lab_stack/systole"
  cp "$top"/lab/stacks/*.sh "$lab_stack/"
  cp "$top"/lab/agents/{Witness,Machine,Held,Slow,Sleeper} "$lab_stack/ocf/resource.d/lab/"
  printf 'JAVA_HOME=%s\nSYSTOLE_MODE=%s\n' "$JAVA_HOME" "${2:-node}" >"$lab_stack/stack.env"
  # A node's configuration is not where the host has one, and a node has no variables.
  # shellcheck disable=SC2016 # the script that is written expands $0 and $@
  printf '#!/bin/sh\n. %s/stack.env\nexport JAVA_HOME SYSTOLE_CONFIG=%s\nexec %s/systole/bin/${0##*/} "$@"\n' \
    "$lab_stack" /var/lib/pacemaker/systole.xml "$lab_stack" >"$lab_stack/field/systole"
  chmod +x "$lab_stack/field/systole"
  for name in crm_mon crm_resource crmadmin cibadmin stonith_admin crm_node crm_attribute crm_failcount attrd_updater; do
    ln -s systole "$lab_stack/field/$name"
  done
  env -u SYSTOLE_ARCHIVE "$lab_stack/systole/bin/systole-archive" --if-missing ||
    say "no class archives: the daemons start more slowly"
}

# After lab_choose: a node runs an older Systole until it has the file /var/lib/pacemaker/upgraded.
# $1 is an image, a package, the commit of a release, or empty for the last release.
lab_deploy_release() {
  local old=$1
  [ -e "$old" ] || old=$(python3 -m harness.releases ${old:+"$old"}) || exit
  if [ -f "$old" ]; then
    dpkg-deb -x "$old" "$lab_stack/package"
    mv "$lab_stack/package/usr/lib/systole" "$lab_stack/release"
  else
    cp -a "$old/." "$lab_stack/release"
  fi
  echo "SYSTOLE_BEFORE_UPGRADE=$lab_stack/release" >>"$lab_stack/stack.env"
}

# After lab_choose: adds pacemaker-remoted and the key of remote nodes.
lab_deploy_remoted() {
  # The package conflicts with pacemaker, which other trials need. So it is unpacked and not installed.
  (cd "$lab_stack" && apt-get -qq -o APT::Sandbox::User=root download pacemaker-remote && dpkg-deb -x pacemaker-remote_*.deb remoted)
  mkdir -p /etc/pacemaker /var/lib/containers "$lab_stack/keys"
  install -m 600 <(head -c 256 /dev/urandom) "$lab_stack/keys/authkey"
}

# Prepares the cluster manager $1 for lab_up: pacemaker, systole (as it is installed), or systoled's mode supervisor or
# compact. $2 may name another script of lab/stacks. Systole comes from the image of need_image.
lab_choose() {
  case $1 in
  pacemaker) export LAB_STACK=pacemaker LAB_PATH=$lab_system_path ;;
  systole | node | supervisor | compact)
    lab_deploy "${image:?}" "${1/systole/node}"
    export LAB_STACK=$lab_stack/${2:-stack-systole.sh} LAB_PATH=$lab_stack/field:$lab_system_path
    ;;
  *) die "there is no stack $1; there are pacemaker, systole, supervisor and compact" ;;
  esac
  export LAB_FOLDER=$lab_folder
}

# Starts $1 nodes with the manager of lab_choose. They are switched off when the script ends.
lab_up() {
  trap lab_down EXIT
  trap 'exit 130' INT TERM
  PATH=$lab_system_path "$lab_folder/cluster.sh" up "$1" >/dev/null
}

# Runs the trials of the module $1 on the lab's nodes. The other arguments are its command line.
lab_trials() {
  PATH=$lab_system_path "$top/lab/harness/run" "$@"
}

# The same in a network namespace on the lab's switch, as a client of the nodes' services. The lab removes it with its own.
lab_client() {
  ip netns add lab-client
  ip -n lab-client link add eth0 type veth peer name client netns lab-sw
  ip -n lab-sw link set client master br0 up
  ip -n lab-client address add 10.77.0.99/24 dev eth0
  ip -n lab-client link set eth0 up
  PATH=$lab_system_path nsenter --net=/run/netns/lab-client "$top/lab/harness/run" "$@"
}

lab_down() {
  lab down >/dev/null 2>&1 || true
  rm -f "$lab_home/run/pacemaker.env"
}
