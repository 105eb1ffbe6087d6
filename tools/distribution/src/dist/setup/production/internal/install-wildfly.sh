# SPDX-License-Identifier: Apache-2.0
# The part of install.sh for WildFly. It configures the stopped server, so that no port runs with half a set-up.
[ -f "${JBOSS_HOME:-}/standalone/configuration/standalone-full.xml" ] || fail "set JBOSS_HOME to WildFly's directory"
JBOSS_HOME=$(CDPATH='' cd "$JBOSS_HOME" && pwd)
export JBOSS_HOME
base=$JBOSS_HOME/standalone
config=$base/configuration
[ -O "$config/standalone-full.xml" ] || fail "run it as the user who owns $base"
for program in ps md5sum; do
  command -v $program > /dev/null || fail "it needs the program $program"
done

# Prints the id and the command line of the process that has this server's directory.
running() {
  ps -A -ww -o pid= -o args= | sed -n '/jboss-modules\.jar.* -Djboss\.server\.base\.dir=/p' | while read -r process; do
    directory=${process##* -Djboss.server.base.dir=}
    [ ! "${directory%% -*}" -ef "$base" ] || printf '%s\n' "$process"
  done
}

has_stopped() {
  [ -z "$(running)" ]
}

has_started() {
  grep -qE 'WFLYSRV002[56]' "$log" || { kill -0 "$server" 2> /dev/null || fail "WildFly has ended; see $log"; false; }
}

cli() {
  (cd "$1" && sh "$JBOSS_HOME/bin/jboss-cli.sh" --file="$2" < /dev/null)
}

unless_deployed() {
  printf 'if (outcome != success) of /deployment=%s:read-resource\ndeploy %s\nend-if\n' "$1" "$1"
}

# Prints the commands that remove what the last run created. The adapters stay, with the user's own objects.
removals() {
  sed -n 's/:add(.*//p' "$record/wildfly.cli" | grep -E '^/(subsystem=(resource-adapters/.*/|datasources|naming)|system-)' |
    grep -vE '/(config|connection|xa-datasource)-properties=|^/system-property=generated\.node\.id$' |
    awk '{ all = "if (outcome == success) of " $0 ":read-resource\n" $0 ":remove\nend-if\n" all } END { printf "%s", all }'
}

# A stopped server activates nothing.
additions() {
  sed -n 's|.*<resource-adapter id="\([^"]*\)".*|/subsystem=resource-adapters/resource-adapter=\1:add(|p' \
    "$config/standalone-full.xml" > "$work/adapters"
  echo '/no/adapter' >> "$work/adapters"
  grep -vFf "$work/adapters" "$output/wildfly.cli" | grep -v ':activate$'
}

# The modules are named after the data sources.
move_modules() {
  rm -rf "$2/migrated"
  [ ! -d "$1/migrated" ] || mv "$1/migrated" "$2"
}

configure() {
  ln -s "$output/apps" "$output/drivers" "$console" "$work"
  ln -s "$adapter" "$work/backstop.rar"
  (cd "$output" && find . \( -path './drivers/*' -o -name wildfly.cli \) -type f -exec cksum {} + | sort) > "$work/resources"
  replace=true
  ! cmp -s "$work/resources" "$record/resources" || replace=false
  {
    echo 'embed-server -c=standalone-full.xml'
    unless_deployed backstop.rar
    unless_deployed "${console##*/}"
    for archive in "$output"/apps/*; do
      [ ! -f "$archive" ] || printf 'deploy "apps/%s" --force\n' "${archive##*/}"
    done
    if $replace; then
      [ ! -f "$record/wildfly.cli" ] || removals
      additions
    fi
  } > "$work/commands.cli"
  cp "$config/standalone-full.xml" "$work"
  ! $replace || move_modules "$JBOSS_HOME/modules" "$backup"
  if ! cli "$work" commands.cli; then
    cat "$work/standalone-full.xml" > "$config/standalone-full.xml"
    ! $replace || move_modules "$backup" "$JBOSS_HOME/modules"
    fail "WildFly is stopped, and has its earlier configuration"
  fi
  cp "$output/wildfly.cli" "$work/resources" "$record"
}

# Takes the file and the value. add-user.sh would show the password in the process list.
set_operator() {
  { grep -v '^operator=' "$config/$1" || true; printf 'operator=%s\n' "$2"; } > "$work/$1"
  cat "$work/$1" > "$config/$1"
}

check_output wildfly.cli
begin "$base"
process=$(running)
node=$(printf '%s\n' "$process" | grep -oE -- '-Djboss\.tx\.node\.id=[^ ]+' | tail -1)
if [ -n "$node" ] && ! printf '%s\n' "$@" | cat - "$JBOSS_HOME/bin/standalone.conf" | grep -qF -- "$node"; then
  fail "the server runs with $node, which its recovery needs; add it and its other options to this command"
fi
first_port=false
if [ ! -d "$record" ] && grep -q '<resource-adapter id="backstop"' "$config/standalone-full.xml"; then
  require_first_port "$config/standalone-full.xml" \
    "$(sed -n 's/.*<deployment name="\([^"]*\)".*/\1/p' "$config/standalone-full.xml")"
  first_port=true
fi

if [ -n "$process" ]; then
  kill "${process%% *}"
  wait_until has_stopped "WildFly does not stop"
fi
back_up "$config/standalone-full.xml" "$JBOSS_HOME/bin/standalone.conf" "$config/application-users.properties"
if $first_port; then
  cli . setup/remove-first-port.cli
  set_journal_aside "$base/data"
fi
claim
configure
save_settings "$JBOSS_HOME/bin/standalone.conf" OPERATOR_PASSWORD
if [ -n "$operator_password" ]; then
  set_operator application-users.properties "$(printf operator:ApplicationRealm:%s "$operator_password" | md5sum | cut -c1-32)"
  chmod go-rwx "$config/application-users.properties"
  grep -q '^operator=' "$config/application-roles.properties" || set_operator application-roles.properties backstop-operator
fi

umask "$server_umask"
mkdir -p "$base/log"
log=$base/log/console.log
: > "$log"
nohup sh "$JBOSS_HOME/bin/standalone.sh" -c standalone-full.xml "$@" < /dev/null >> "$log" 2>&1 &
server=$!
wait_until has_started "WildFly does not start; see $log"
! grep -q WFLYSRV0026 "$log" || fail "WildFly has started with errors; see $log"
