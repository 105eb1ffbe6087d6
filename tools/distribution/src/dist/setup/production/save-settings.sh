# SPDX-License-Identifier: Apache-2.0
# Saves the values of settings.sh in the file that Open Liberty or WildFly reads at every start.
# From the distribution's directory, as the server's user:
#   sh setup/production/save-settings.sh wlp/usr/servers/production/server.env
#   sh setup/production/save-settings.sh "$JBOSS_HOME"/bin/standalone.conf
# Run it again after a change. It replaces its own lines, keeps all others, and lets only the owner read the file.
set -eu
umask 077

fail() {
  printf 'save-settings.sh: %s\n' "$*" >&2
  exit 1
}

[ $# -ge 1 ] && [ $# -le 3 ] || fail "usage: sh setup/production/save-settings.sh FILE [SETTINGS [NAME_TO_LEAVE_OUT]]"
[ -f setup/production/internal/settings-file.sh ] || fail "run it from the distribution's directory"
settings=${2:-setup/production/settings.sh}
[ -f "$settings" ] || fail "$settings is missing"
. setup/production/internal/settings-file.sh

file=$1
begin='# Begin of the values from settings.sh. save-settings.sh replaces these lines.'
end='# End of the values from settings.sh'
case ${file##*/} in
  server.env) [ -d "$(dirname "$file")" ] || fail "the directory of $file is missing" ;;
  standalone.conf) [ -f "$file" ] || fail "$file is missing; is JBOSS_HOME set?" ;;
  *) fail "name Liberty's server.env or WildFly's standalone.conf, not $file" ;;
esac
before=
[ ! -e "$file" ] || before=$(cat "$file")
markers=$(printf '%s\n' "$before" | grep -F -e "$begin" -e "$end" | tr -d '\r\n')
[ -z "$markers" ] || [ "$markers" = "$begin$end" ] ||
  fail "$file has lost a comment that encloses the values from settings.sh; delete those values and the other comment"

names=$(setting_names | grep -vxF -- "${3:-}") || fail "$settings sets no variable"

# Liberty takes a value literally, with any quotes, unless this comment makes it run the file as a script.
literal=false
if [ "${file##*/}" = server.env ] && ! grep -Eqis '^#[[:space:]]*enable_variable_expansion[[:space:]]*$' "$file"; then
  literal=true
fi

lines=
for name in $names; do
  if printf '%s\n' "$before" | sed "/$begin/,/$end/d" | grep -Eq "^[[:space:]]*(export +)?$name="; then
    fail "both $file and $settings set $name; remove it from one of them"
  fi
  check_setting "$name"
  value=$(setting "$name")
  if [ -n "$(printf %s "$value" | LC_ALL=C tr -d '\001-\177')" ]; then
    echo "Warning: $name is not ASCII. Start the server with a UTF-8 locale, such as LANG=C.UTF-8," \
      "or Java reads another value." >&2
  fi
  if $literal; then
    line="$name=$value"
  else
    line=$(export_line "$name")
  fi
  lines="$lines$line
"
done

# The values keep their place, because the user's later lines may read them.
complete=$(mktemp "$file.XXXXXX")
{
  [ -z "$before" ] || printf '%s\n' "$before" | sed "/$begin/,\$d"
  printf '%s\n' "$begin" "$lines$end"
  printf '%s\n' "$before" | sed "1,/$end/d"
} > "$complete"
# Unlike mv, this keeps the file's owner and links.
{ touch "$file" && chmod go-rwx "$file" && cat "$complete" > "$file"; } ||
  fail "cannot write $file; its new text is in $complete"
rm "$complete"
printf '%s\n' "Saved the values in $file, which only its owner can read. They take effect at the server's next start."
# Only the backstop command reads the last three.
exported | grep -E '^(MQ|DB|BACKSTOP)_' | grep -vxF -e "$names" -e BACKSTOP_URL -e BACKSTOP_USER -e BACKSTOP_PASSWORD_FILE |
  sed "s|\$| is not saved. If the server needs it, set it in $settings.|"
