# SPDX-License-Identifier: Apache-2.0
# Installs one server's directory of the output of migrate, with the adapter and the console, and restarts the server.
# From the distribution's directory, as the server's user:
#   sh setup/production/install.sh out/node1.server1 payara
#   sh setup/production/install.sh out/node1.server1 wildfly [OPTION OF standalone.sh]...
#   sh setup/production/install.sh out/node1.server1 liberty wlp/usr/servers/NAME
# Run it again after a change; docs/reference/install-script.md says what it needs and what it replaces.
set -eu
internal=setup/production/internal

fail() {
  printf 'install.sh: %s\n' "$*" >&2
  exit 1
}

usage() {
  fail "usage: sh setup/production/install.sh OUTPUT payara | wildfly [OPTION]... | liberty SERVER_DIRECTORY"
}

# Fails unless the output has this file for the server, and all that the file names.
check_output() {
  [ -f "$output/$1" ] || fail "$output has no $1; run migrate with --target jakarta"
  for jar in $(grep -oE 'drivers/[A-Za-z0-9._+/-]+' "$output/$1" | sort -u); do
    [ -e "$output/$jar" ] || fail "$output/$jar is missing; report.txt says which file belongs there"
  done
  for name in $(grep -oE '\$\{(ENV\\=|env\.)[A-Za-z0-9_]+}' "$output/$1" | sed 's/.*[=.]//; s/}//' | sort -u); do
    printf '%s\n' "$names" | grep -qx "$name" || fail "$settings does not set $name, which $1 reads"
  done
}

# Starts the work on the server in this directory. $record holds what earlier runs have installed there.
begin() {
  record=$1/backstop-installed
  old_server=$(sed -n '1s/\. Before: .*//p' "$output/wildfly.cli")
  if [ -f "$record/server" ] && [ "$(cat "$record/server")" != "$old_server" ]; then
    fail "$1 has the output for another old server; give each its own"
  fi
  begin_work "$1"
}

# Makes the server this output's.
claim() {
  mkdir -p "$record"
  printf '%s\n' "$old_server" > "$record/server"
}

# Fails unless the adapter is the first port's: require_first_port CONFIGURATION DEPLOYMENTS
require_first_port() {
  others=$(printf '%s\n' "$2" | sed 's/\.[rejw]ar$//' |
    grep -vxE 'backstop|backstop-no-rar|backstop-console|sample|billing') || true
  if [ -n "$others" ] || ! grep -q 'name="hostName"' "$1"; then
    fail "the server has Backstop's adapter from another set-up${others:+, and runs $(echo $others)}; use a new server"
  fi
}

# The console would otherwise miss the first port for ever.
set_journal_aside() {
  [ ! -d "$1/backstop/journal" ] || mv "$1/backstop/journal" "$backup"
}

# Runs a command until it succeeds, for ten minutes at most.
wait_until() {
  deadline=$(($(date +%s) + 600))
  until "$1"; do
    [ "$(date +%s)" -le $deadline ] || fail "$2"
    sleep 1
  done
}

# Saves the variables in the file of Liberty or WildFly. The second argument names one to leave out.
save_settings() {
  [ "$names" = "${2:-}" ] || sh setup/production/save-settings.sh "$1" "$settings" "${2:-}"
}

[ $# -ge 2 ] || usage
[ -f $internal/settings-file.sh ] || fail "run it from the distribution's directory"
[ -f "$1/wildfly.cli" ] && [ -f "$1/secrets.env" ] ||
  fail "$1 is not one server's directory in the output of this release's migrate, such as out/node1.server1"
output=$(CDPATH='' cd "$1" && pwd)
kind=$2
shift 2
case $kind in
  payara | wildfly | liberty) ;;
  *) usage ;;
esac

settings=$output/secrets.env
. $internal/settings-file.sh
blank=$(sed -n 's/^\(export \)\{0,1\}\([A-Za-z0-9_]*\)=[[:blank:]]*$/\2/p' "$settings")
[ -z "$blank" ] || fail "fill in $(echo $blank) in $settings, or write '' for no value"
names=$(setting_names) || true
printf '%s\n' "$names" | grep -qx OPERATOR_PASSWORD || fail "$settings does not set OPERATOR_PASSWORD"
for name in $names; do
  check_setting "$name"
done
operator_password=$(setting OPERATOR_PASSWORD)

adapter=$PWD/deploy/backstop.rar
if grep -qF backstop-javax.rar "$output/liberty-server.xml"; then
  adapter=$PWD/deploy/javax/backstop-javax.rar
  [ -f "$adapter" ] ||
    fail "the output needs the javax edition; unpack backstop-*-extras.zip where you unpacked the main zip"
fi
console=${adapter%.rar}-no-rar.ear

. $internal/backup.sh
. "$internal/install-$kind.sh"
ls "$output"/apps/* > /dev/null 2>&1 || echo "The output has no application, so deploy yours; see report.txt."
echo "The server has started with the migrated set-up. Test it with bin/backstop check --user operator."
