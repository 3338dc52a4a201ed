# shellcheck shell=sh
# Shared by the twin's agents. A line of the record has tabs between its fields: the time, the subject, the action,
# its status, the subject's state afterwards, and then NAME=VALUE for each variable and each further argument.
record() {
  line=$({ date +%s.%N && printf '%s\n' "$@" && standing && env | grep -E '^(OCF|HA|PCMK|CRM|JAVA)_'; } | tr '\n' '\t')
  printf '%s\n' "$line" >>/var/log/twin/calls
}

# Prints the priorities and the soft and hard limits that a service would inherit, as NAME=VALUE.
standing() {
  awk 'FILENAME ~ /stat$/ { print "nice=" $19 "\npolicy=" $41 }
    FILENAME ~ /adj$/ { print "oom-score=" $1 }
    FILENAME ~ /limits$/ && FNR > 1 { split($0, part, /   */); gsub(/ /, "-", part[1]); print part[1] "=" part[2] "/" part[3] }' \
    /proc/self/stat /proc/self/oom_score_adj /proc/self/limits
}
