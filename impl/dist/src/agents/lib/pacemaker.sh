# shellcheck shell=sh
# Shared by the agents that stand in for Pacemaker's (ocf:pacemaker). The reader sets $library to the
# folder of this file.
#
# The state files have the names that Pacemaker's agents use. So each agent recognizes a resource
# that the other has started.

# shellcheck source=agent.sh
. "${library:?}/agent.sh"

export LC_ALL=C
set -f # lists in parameters are split into words, and are no patterns

run_folder=${HA_VARRUN:-/var/run}
run_folder=${run_folder%/}

# fail STATUS REASON
fail() {
  reason "$2"
  exit "$1"
}

is_true() {
  case $1 in
  [Tt][Rr][Uu][Ee] | [Yy][Ee][Ss] | [Yy] | [Oo][Nn] | 1) return 0 ;;
  *) return 1 ;;
  esac
}

is_integer() {
  case ${1#-} in
  "" | *[!0-9]* | 0?*) return 1 ;;
  esac
}

# need_integer PARAMETER VALUE
need_integer() {
  is_integer "$2" || fail "$NOT_CONFIGURED" "$1 is '$2', which is no whole number"
}

# A validation looks at the machine only with this level, since it may run on any machine.
checks_host() {
  [ "${OCF_CHECK_LEVEL:-}" = 10 ]
}

# need_folder_of FILE [STATUS]: a part of such a validation.
need_folder_of() {
  ! checks_host || { folder=$(dirname "$1") && [ -d "$folder" ] && [ -w "$folder" ] && [ -x "$folder" ]; } ||
    fail "${2:-$INVALID}" "$folder is no folder in which $1 can be written"
}

is_unique_clone() {
  is_true "${OCF_RESKEY_CRM_meta_globally_unique:-false}"
}

# The instances of an anonymous clone are interchangeable, so their number is not part of a file's name.
instance=$OCF_RESOURCE_INSTANCE
if ! is_unique_clone && is_integer "${instance##*:}"; then
  instance=${instance%:*}
fi

# A resource without a process runs while the file $state exists.
state=

state_status() {
  [ -f "$state" ] || return "$NOT_RUNNING"
}

mark_started() {
  true >"$state" || fail "$ERROR" "cannot write $state"
}

write_state() {
  echo "$1" >"$state" || fail "$ERROR" "cannot write $state"
}

mark_stopped() {
  rm -f "$state" || fail "$ERROR" "cannot remove $state"
}

# publish ATTRIBUTE VALUE DELAY: only --update-both changes the delay of an attribute that exists.
publish() {
  attrd_updater --name "$1" --update-both "$2" --delay "$3" ||
    fail "$ERROR" "cannot set the node attribute $1 to '$2'"
}

# try_publish ATTRIBUTE VALUE DELAY: the next monitor tries again, so an error is only logged.
try_publish() {
  attrd_updater --name "$1" --update-both "$2" --delay "$3" ||
    echo "cannot set the node attribute $1 to '$2'" >&2
}

# withdraw ATTRIBUTE: a failed stop would have the node fenced, which is too much for a stale value.
withdraw() {
  attrd_updater --name "$1" --delete || echo "cannot delete the node attribute $1" >&2
}

# end_as_written FILE: ends the agent with the status that a test has put into the file.
end_as_written() {
  read -r written <"$1"
  [ -n "$written" ] || return 0
  is_integer "$written" || fail "$ERROR" "$1 has '$written', which is no status"
  fail "$written" "$1 asks for the status $written"
}

# record_environment ACTION: for the parameter envfile.
record_environment() {
  [ -z "${OCF_RESKEY_envfile:-}" ] ||
    { echo "### $1 @ $(date) ###" && env | sort && echo "###"; } >>"$OCF_RESKEY_envfile"
}

# processor_share idle|iowait: prints the percentage of the processors' time during one second.
processor_share() {
  { head -n 1 /proc/stat && sleep 1 && head -n 1 /proc/stat; } | awk -v kind="$1" '
    { sign = NR == 1 ? -1 : 1
      for (i = 2; i <= 9; i++) all += sign * $i # the later columns count guests once more
      part += sign * (kind == "idle" ? $5 : $6) }
    END { if (NR != 2 || all <= 0) exit 1; print (part > 0 ? int(100 * part / all) : 0) }'
}

# usage ACTION: the answer to an action that the agent does not have. The agent defines `metadata`.
usage() {
  echo "usage: $0 $(metadata | sed -n 's/^<action name="\([^"]*\)".*/\1/p' | uniq | paste -sd '|')"
  [ "$1" = usage ] || [ "$1" = help ] || exit "$UNIMPLEMENTED"
}

# The parts of an agent's metadata. No text may contain "<" or "&".

# describe NAME SUMMARY TEXT
describe() {
  cat <<END
<?xml version="1.0"?>
<resource-agent name="$1" version="1.0">
<version>1.1</version>
<longdesc lang="en">$3</longdesc>
<shortdesc lang="en">$2</shortdesc>
<parameters>
END
}

# parameter NAME TYPE[=DEFAULT] required|reloadable|unique[=GROUP]|- SUMMARY TEXT [CHOICE...]
parameter() {
  case $3 in
  unique) printf '<parameter name="%s" unique-group="%s">\n' "$1" "$1" ;;
  unique=*) printf '<parameter name="%s" unique-group="%s">\n' "$1" "${3#*=}" ;;
  -) printf '<parameter name="%s">\n' "$1" ;;
  *) printf '<parameter name="%s" %s="1">\n' "$1" "$3" ;;
  esac
  printf '<longdesc lang="en">%s</longdesc>\n<shortdesc lang="en">%s</shortdesc>\n' "$5" "$4"
  case $2 in
  *=*) printf '<content type="%s" default="%s">' "${2%%=*}" "$(escaped "${2#*=}")" ;;
  *) printf '<content type="%s">' "$2" ;;
  esac
  shift 5
  [ $# = 0 ] || printf '<option value="%s"/>' "$@"
  printf '</content>\n</parameter>\n'
}

escaped() {
  case $1 in
  *[\&\<\"]*) printf '%s' "$1" | sed 's/&/\&amp;/g; s/</\&lt;/g; s/"/\&quot;/g' ;;
  *) printf '%s' "$1" ;;
  esac
}

# actions NAME:TIMEOUT[:INTERVAL[:ROLE]]...: ends the metadata. The times are in seconds.
actions() {
  printf '</parameters>\n<actions>\n'
  printf '%s\n' "$@" meta-data:5 | while IFS=: read -r action limit every role; do
    printf '<action name="%s" timeout="%ss"%s%s/>\n' "$action" "$limit" \
      "${every:+ interval=\"${every}s\" depth=\"0\"}" "${role:+ role=\"$role\"}"
  done
  printf '</actions>\n</resource-agent>\n'
}
