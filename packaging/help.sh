# shellcheck shell=bash
# Sourced first. With --help, or without an argument, it prints the comment at the top of the script and ends the script.
case ${1:---help} in
  --help | -h) sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0"; exit 0 ;;
esac
