# SPDX-License-Identifier: Apache-2.0
# The part of install.sh for Liberty. It creates the server if that does not exist.
[ $# -eq 1 ] || usage
[ "$(basename "$(dirname "$1")")" = servers ] || fail "name the server's directory, such as wlp/usr/servers/shop"
program=$(dirname "$(dirname "$(dirname "$1")")")/bin/server
[ -f "$program" ] || program=$(command -v server) || fail "put Liberty's bin on the path"

liberty() (
  umask "$server_umask"
  WLP_USER_DIR=$(dirname "$(dirname "$directory")") "$program" "$1" "$(basename "$directory")" ${2:-}
)

# Copies a file of the output, unless the last run copied the same. The user's edits therefore stay until it changes.
place() {
  if [ ! -f "$directory/$2" ] || ! cmp -s "$output/$1" "$record/$1"; then
    cp "$output/$1" "$directory/$2"
    cp "$output/$1" "$record"
  fi
}

# Liberty can report its start before that of its applications. A user may keep the logs elsewhere.
console_has_loaded() {
  [ -f "$log" ] || return 0
  ! grep -qE 'CWWKZ00(0[24]E|12I).*backstop.*-no-rar' "$log" || fail "the console does not start; see $log"
  grep -q 'CWWKZ0001I.*backstop.*-no-rar' "$log"
}

check_output liberty-server.xml
mkdir -p "$(dirname "$1")"
[ -d "$1" ] || mkdir -m 700 "$1"
directory=$(CDPATH='' cd "$1" && pwd)
[ -O "$directory" ] || fail "run it as the user who owns $directory"
begin "$directory"
if [ ! -d "$record" ] && grep -qsE '<([A-Za-z]*[Aa]pplication|resourceAdapter|dataSource|include)[ >]' "$directory/server.xml"; then
  fail "$directory has another set-up; name a new server"
fi

# Exit code 1 means that it was not running.
[ ! -f "$directory/server.xml" ] || liberty stop || [ $? = 1 ] || fail "Liberty does not stop"
defaults=configDropins/defaults
back_up "$directory/server.xml" "$directory/server.env" "$directory/$defaults/liberty-console.xml" \
  "$directory/$defaults/jvm.options"
claim
save_settings "$directory/server.env"
mkdir -p "$directory/$defaults"
place liberty-server.xml server.xml
place liberty-console.xml $defaults/liberty-console.xml
place liberty-jvm.options $defaults/jvm.options
for archive in "$adapter" "$console"; do
  [ -f "$directory/${archive##*/}" ] || cp "$archive" "$directory"
done
for part in apps drivers; do
  [ ! -d "$output/$part" ] || cp -R "$output/$part" "$directory"
done
liberty start --clean
log=$directory/logs/messages.log
wait_until console_has_loaded "the console does not start; see $log"
