# SPDX-License-Identifier: Apache-2.0
# Applies the production set-up to the running Payara Server of the first port, and restarts it.
# From the distribution's directory, with asadmin on the path:  sh setup/production/payara.sh [DATABASE]
# DATABASE names a file in this directory, such as postgresql. The script can be run again.
# For another port or a login, set asadmin's AS_ADMIN_PORT, AS_ADMIN_USER and AS_ADMIN_PASSWORDFILE.
# domain.xml gets only the names of the variables in settings.sh, so the server needs them at every start.
set -eu
setup=setup/production
database=${1:-}

fail() {
  echo "payara.sh: $*" >&2
  exit 1
}

# Runs the lines of a command file that match a pattern. Unlike multimode, it stops at the first failure.
run() {
  commands=$(grep "^$2" "$setup/$1.asadmin") || fail "$setup/$1.asadmin has no command $2"
  eval "$(printf '%s\n' "$commands" | sed 's/^/asadmin /')"
}

has() {
  printf '%s\n' "$1" | grep -q "$2"
}

[ $# -le 1 ] || fail "usage: sh $setup/payara.sh [DATABASE]"
[ -f $setup/settings.sh ] || fail "run it from the distribution's directory"
. $setup/settings.sh
set --
if [ -n "$database" ]; then
  grep -qs '^create-jdbc-resource' "$setup/$database.asadmin" || fail "$setup has no file for the database $database"
  case $database in
    postgresql) set -- deploy/postgresql.jar deploy/backstop-postgresql.jar ;;
    *) set -- "deploy/$database.jar" deploy/backstop-jdbc.jar ;;
  esac
fi
for file in "$@" "$MQ_KEY_STORE" "$MQ_TRUST_STORE"; do
  [ -f "$file" ] || fail "$file is missing; see docs/guide/production.md"
done
applications=$(asadmin --terse list-applications) || fail "put asadmin on the path, and start the domain"
has "$applications" '^backstop  *<connector' || fail "the domain has no adapter; run setup/install.asadmin first"
domain=$(asadmin generate-jvm-report | sed -n 's/^com\.sun\.aas\.instanceRoot = //p')
[ -f "$domain/config/domain.xml" ] || fail "run it on the domain's host"

if ! grep -q 'ENV=MQ_ADDRESSES' "$domain/config/domain.xml"; then
  # An earlier run that failed may have left no configuration.
  adapter=$(asadmin --terse get 'resources.resource-adapter-config.backstop.*') || adapter=
  replaced=$(grep '^create-resource-adapter-config' $setup/payara.asadmin)
  for name in $(printf '%s\n' "$adapter" | sed -n 's/^[^=]*\.property\.\([^.=]*\)=..*/\1/p'); do
    has ":hostName=:port=$replaced" "[:']$name=" ||
      fail "the adapter's property $name would be lost; add it to the adapter's line in $setup/payara.asadmin"
  done
  # The sample bean would consume the production queue's messages.
  if has "$applications" '^sample '; then
    asadmin undeploy sample
  fi
  # Setting the properties one by one would restart the adapter for each.
  [ -z "$adapter" ] || asadmin delete-resource-adapter-config backstop
  run payara create-resource-adapter-config
fi
run payara 'set '

if [ -n "$database" ]; then
  if has "$(asadmin --terse list-jdbc-connection-pools)" '^shop$'; then
    echo "The pool shop exists, and keeps its settings and libraries."
  else
    asadmin add-library "$@"
    run "$database" create-jdbc-connection-pool
  fi
  has "$(asadmin --terse list-jdbc-resources)" '^jdbc/shop$' || run "$database" create-jdbc-resource
fi

# restart-domain would keep the old environment.
asadmin stop-domain --domaindir "$(dirname "$domain")" "$(basename "$domain")"
asadmin start-domain --domaindir "$(dirname "$domain")" "$(basename "$domain")"
echo "The domain has the production set-up. Before each later start, run:  . $setup/settings.sh"
