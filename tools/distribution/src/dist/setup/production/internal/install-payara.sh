# SPDX-License-Identifier: Apache-2.0
# The part of install.sh for a running Payara Server.
[ $# -eq 0 ] || usage
. $internal/payara-domain.sh

# Payara resolves an alias only as a whole value, and ignores the case of its name.
use_aliases() {
  cp "$output/payara.sh" "$work/commands.sh"
  stored=
  for name in $(printf '%s\n' "$names" | grep -v '[a-z]'); do
    whole="\\([A-Za-z0-9]=\\\${\\)ENV\\\\=$name\\(}[:']\\)"
    if [ -n "$(setting "$name")" ] && grep -q "$whole" "$work/commands.sh"; then
      stored="$stored $name"
      sed "s/$whole/\\1ALIAS\\\\=$(alias_of "$name")\\2/g" "$work/commands.sh" > "$work/edited"
      mv "$work/edited" "$work/commands.sh"
    fi
  done
}

# Writes the variables that have no alias, or also stand inside a text or in a bean's descriptor, where no alias can.
list_other_variables() {
  for name in $names; do
    if ! has "$stored OPERATOR_PASSWORD" " $name( |\$)" ||
        find "$work/commands.sh" "$output" \( -name commands.sh -o -name '*.xml' \) -type f \
        -exec grep -lE "\\\$\\{ENV\\\\?=$name}" {} + | grep -q .; then
      export_line "$name"
    fi
  done > "$work/backstop.env"
}

# All domains of an installation load its asenv.conf, so two of them could get each other's addresses.
check_asenv() {
  asenv=$installation/config/asenv.conf
  quoted=$(printf "'%s'" "$(printf '%s\n' "$config/backstop.env" | sed "s/'/'\\\\''/g")")
  loader="[ ! -r $quoted ] || . $quoted"
  grep -qxF "$loader" "$asenv" || [ -w "$asenv" ] || fail "it needs to add a line to $asenv"
  if grep -vxF "$loader" "$asenv" | grep -q "^\[.*/backstop\.env'\$"; then
    fail "$asenv loads the variables of another domain; use another installation, or delete that line"
  fi
}

restart() (
  domain_command stop
  umask "$server_umask"
  domain_command start
)

remove_first_port() {
  for application in sample billing backstop-console backstop-no-rar; do
    ! has "$applications" "^$application " || asadmin undeploy $application
  done
  asadmin undeploy --cascade=true backstop
  set_journal_aside "$domain"
  applications=''
}

# Notes the command that takes a step back. The newest comes first.
note() {
  { printf '%s\n' "$1"; grep -vxF -- "$1" "$record/undo" || true; } > "$work/undo"
  mv "$work/undo" "$record/undo"
}

# Takes the command and its object, which the user may have deleted.
remove() {
  asadmin "$1" -- "$2" < /dev/null || ! grep -qF "name=\"$2\"" "$config/domain.xml" || fail "$2 is in the way"
}

# Removes what earlier runs have created.
undo() {
  rm -rf "$record/resources" "$record/apps"
  while read -r action object < "$record/undo"; do
    remove "$action" "$object"
    sed 1d "$record/undo" > "$work/undo"
    mv "$work/undo" "$record/undo"
  done
}

create_resources() (
  # Each call in the generated file goes through this function.
  asadmin() {
    command asadmin "$@" || return
    for operand; do :; done
    case $1 in
      create-*-pool | create-*-resource | create-admin-object) note "delete-${1#create-} $operand" ;;
    esac
  }
  cd "$output"
  . "$work/commands.sh"
)

# Payara would otherwise load the old build while it deploys the new one, and fail at both.
undeploy_if_changed() {
  deployed=$record/apps/${1##*/}
  [ -f "$deployed" ] && [ "$(cksum < "$1")" != "$(sed -n 1p "$deployed")" ] || return 0
  application=$(sed -n 2p "$deployed")
  [ -z "$application" ] || remove undeploy "$application"
  rm "$deployed"
}

deploy_application() {
  deployed=$record/apps/${1##*/}
  [ ! -f "$deployed" ] || return 0
  asadmin deploy --force=true "$1" > "$work/deployment" || { cat "$work/deployment"; return 1; }
  cat "$work/deployment"
  application=$(sed -n 's/^Application deployed with name \(.*\)\.$/\1/p' "$work/deployment")
  [ -z "$application" ] || note "undeploy $application"
  mkdir -p "$record/apps"
  printf '%s\n' "$(cksum < "$1")" "$application" > "$deployed"
}

# Payara reports its start before it has loaded the applications, and answers 404 until then. A refused login is an
# answer too, so any password will do where the user has set up the logins.
console_has_loaded() {
  ! sh bin/backstop ports --url "http://localhost:$http_port/backstop" --user operator --password-file "$work/operator" 2>&1 |
    grep -q 'the server answered 404'
}

check_output payara.sh
case $operator_password in
  *[[:space:]]*) fail "Payara refuses a space in OPERATOR_PASSWORD" ;;
esac
find_domain
begin "$domain"
first_port=false
if [ ! -d "$record" ] && has "$applications" '^backstop +<connector'; then
  require_first_port "$config/domain.xml" "$(printf '%s\n' "$applications" | sed 's/ *<.*//')"
  first_port=true
fi
use_aliases
list_other_variables
[ ! -s "$work/backstop.env" ] || check_asenv
{ cat "$work/commands.sh"; (cd "$output" && find . -path './drivers/*' -type f -exec cksum {} + | sort); } > "$work/resources"

back_up "$config/domain.xml" "$config/domain-passwords" "$config/backstop.env"
! $first_port || remove_first_port
claim
touch "$record/undo"
cmp -s "$work/resources" "$record/resources" || undo

store_aliases setting $stored
if [ ! -s "$work/backstop.env" ]; then
  rm -f "$config/backstop.env"
else
  mv "$work/backstop.env" "$config"
  grep -qxF "$loader" "$asenv" || printf '\n%s\n' "$loader" >> "$asenv"
  # Payara reads a new resource's variables at once.
  [ -f "$record/resources" ] || restart
fi
if [ -n "$operator_password" ]; then
  if has "$(asadmin --terse list-file-users)" '^operator *$'; then
    with_password AS_ADMIN_USERPASSWORD "$operator_password" update-file-user operator
  else
    with_password AS_ADMIN_USERPASSWORD "$operator_password" create-file-user --groups backstop-operator operator
  fi
fi

has "$applications" '^backstop +<connector' || asadmin deploy --name backstop "$adapter"
if [ ! -f "$record/resources" ]; then
  create_resources
  mv "$work/resources" "$record"
fi
has "$applications" '^backstop-no-rar ' || (cd deploy && sh "$output/payara-console.sh")
for archive in "$output"/apps/*; do
  undeploy_if_changed "$archive"
done
# Payara reads the settings for recovery and its timeout only while it boots, so the applications come afterwards.
restart
http_port=$(asadmin --terse get server.network-config.network-listeners.network-listener.http-listener-1.port | sed 's/.*=//')
printf '%s\n' "${operator_password:-none}" > "$work/operator"
wait_until console_has_loaded "the console does not start; see $domain/logs/server.log"
for archive in "$output"/apps/*; do
  [ ! -f "$archive" ] || deploy_application "$archive"
done
