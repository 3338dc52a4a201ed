# shellcheck shell=sh
# Shared by the twin's agents. A line of the record has tabs between its fields: the time, the subject, the action,
# its status, the subject's state afterwards, and then NAME=VALUE for each variable and each further argument.
record() {
  line=$({ date +%s.%N && printf '%s\n' "$@" && env | grep -E '^(OCF|HA|PCMK|CRM)_'; } | tr '\n' '\t')
  printf '%s\n' "$line" >>/var/log/twin/calls
}
