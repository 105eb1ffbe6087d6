# SPDX-License-Identifier: Apache-2.0
# Stores the production set-up and the values of settings.sh in the running Payara Server of the first port, and
# restarts it. Run it again after you change settings.sh; docs/reference/payara.md says what it replaces.
# From the distribution's directory, with asadmin on the path:  sh setup/production/payara.sh [DATABASE]
# DATABASE names a file in this directory, such as postgresql.
# For another port or a login, set asadmin's AS_ADMIN_PORT, AS_ADMIN_USER and AS_ADMIN_PASSWORDFILE.
set -eu
setup=setup/production
internal=$(dirname "$0")/internal
database=${1:-}
# The description by which a later run knows its own properties.
mark='Set by payara.sh'

fail() {
  printf 'payara.sh: %s\n' "$*" >&2
  exit 1
}

# Runs a command that has one word on each line.
run() (
  IFS='
'
  set -f
  asadmin $1
)

# Writes $work/domain.xml.
edit() (
  export work mark values passwords system_properties secret_properties
  export adapter_properties database pool_properties pool_class
  LC_ALL=C awk -f "$internal/xml.awk" -f "$internal/payara.awk" "$config/domain.xml"
)

# Lists the variables that the edited domain and its applications read. One with a default ends in a colon.
references() {
  find "$work/domain.xml" "$domain/applications" \( -name '*.xml' -o -name '*.class' -o -name '*.properties' \) -type f \
    -exec grep -ahoE '\$\{ENV=[A-Za-z_][A-Za-z0-9_]*:?' {} + | cut -d= -f2 | sort -u
}

[ $# -le 1 ] || fail "usage: sh $setup/payara.sh [DATABASE]"
settings=$setup/settings.sh
[ -f $settings ] || fail "run it from the distribution's directory"
. "$internal/settings-file.sh"
set -a
. $settings
set +a
. "$internal/backup.sh"
. "$internal/payara-domain.sh"
. "$internal/payara-input.sh"

find_domain
has "$applications" '^backstop +<connector' || fail "the domain has no adapter; run setup/install.asadmin first"
begin_work "$domain"

edit > /dev/null
missing=
for name in $(references | grep -v :); do
  printenv "$name" > /dev/null || missing="$missing $name"
done
[ -z "$missing" ] || fail "the restart needs variables that this shell lacks:$missing." \
  "Export them, for example with: set -a; . ./secrets.env; set +a"

back_up "$config/domain.xml" "$config/domain-passwords" "$config/backstop.metrics.token" "$config/backstop.webhook.url"

first_run=true
! grep -qF -e "$mark" -e ENV=MQ_ADDRESSES "$config/domain.xml" || first_run=false
# The trial's bean would consume the production queue's messages. After the first run, it is there on purpose.
if $first_run && has "$applications" '^sample '; then
  asadmin undeploy sample
fi
# A new node id could hide transactions from recovery.
if grep -q 'name=.xa-servername' "$config/domain.xml"; then
  assignments=$(printf '%s\n' "$assignments" | sed '/\.xa-servername=/d')
fi
grep -q '<resource-adapter-config.*"backstop"' "$config/domain.xml" || asadmin create-resource-adapter-config backstop

timeout=configs.config.server-config.transaction-service.timeout-in-seconds
present=$(asadmin --terse get $timeout)
if has "$assignments" "^$timeout=120\$" && ! has "$present" '=(0|120)$'; then
  echo "The domain keeps its transaction timeout of ${present##*=} seconds."
  assignments=$(printf '%s\n' "$assignments" | sed "/^$timeout=/d")
fi
[ -z "$assignments" ] || run "$(printf 'set\n%s' "$assignments")"
sh $setup/payara-node-id.sh

if [ -n "$database" ]; then
  pools=$(asadmin --terse list-jdbc-connection-pools)
  if ! has "$pools" '^shop$'; then
    asadmin add-library "$driver" "$data_source"
    run "$create_pool"
  fi
  has "$(asadmin --terse list-jdbc-resources)" '^jdbc/shop$' || run "$create_resource"
fi

store_aliases value $passwords

# A running server applies each property at once, so its ports would deliver with half of the new connection.
domain_command stop
edit
needed=$(references | tr -d : | sort -u)
for file in $secret_properties; do
  secret=$(value "$(variable "$file")")
  if [ -n "$secret" ]; then
    printf '%s\n' "$secret" > "$work/$file"
    mv "$work/$file" "$config"
  fi
done
mv "$work/domain.xml" "$config"
# Payara's own copy may hold a password that has just become an alias.
[ ! -f "$config/domain.xml.bak" ] || chmod go-rwx "$config/domain.xml.bak"

# This start is like the later ones, and keeps the passwords out of the server's environment.
for name in $known; do
  has "$needed" "^$name\$" || unset "$name"
done
umask "$server_umask"
domain_command start

for name in $(sed -n 's/^ *export  *\([A-Za-z0-9_]*\)=.*/\1/p' $settings); do
  has "$known $needed" "(^| )$name( |\$)" || case $name in
    MQ_KEEP_ORDER) echo "$name has no effect on this domain; set keepOrder in the port's form." ;;
    *) echo "$name of settings.sh is not stored, so later starts will lack it." ;;
  esac
done
if [ -n "$needed" ]; then
  echo "Each start still needs these variables:" $needed
  echo 'See "Variables at every start" in docs/reference/payara.md.'
fi
echo "The domain has stored the production set-up. Test it with bin/backstop check."
