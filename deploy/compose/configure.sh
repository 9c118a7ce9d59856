#!/bin/sh
# Writes .env beside this script, with new secrets.
set -eu

fail() {
  echo "$1" >&2
  exit 2
}

[ $# -eq 2 ] || fail 'usage: configure.sh DOMAIN TLS
TLS is an email address (certificates from a public CA), "files" (tls/cert.pem and tls/key.pem) or "internal" (a private CA)'
cd "$(dirname "$0")"
[ ! -e .env ] || fail '.env already exists. Edit it instead: with new secrets, the stored data could not be read.'

case $1 in
  '' | *[!A-Za-z0-9.-]* | [.-]* | *[.-] | *..*) fail "DOMAIN must be a host name such as desk.example.com or an IPv4 address, without scheme or port: $1" ;;
esac
case $2 in
  internal) tls=internal ;;
  files)
    [ -s tls/cert.pem ] && [ -s tls/key.pem ] || fail 'Put the certificate chain in tls/cert.pem and its key in tls/key.pem first.'
    tls='/tls/cert.pem /tls/key.pem'
    ;;
  *[!A-Za-z0-9@._+-]*) fail "TLS is not a valid email address: $2" ;;
  ?*@?*) tls=$2 ;;
  *) fail "TLS must be an email address, \"files\" or \"internal\": $2" ;;
esac

case $1 in
  *[!0-9.]*) ;;
  *)
    case $tls in *@*) fail 'For an IP address, TLS must be "internal" or "files".' ;; esac
    echo 'Passkeys do not work at an IP address. Users need an authenticator app instead.' >&2
    ;;
esac

# MongoDB 8's memory allocator is incompatible with these kernels (SERVER-121912).
kernel=$(uname -r)
case ${MONGODB_VERSION:-8}/$kernel- in
  7*) ;;
  */6.19[!0-9]* | */7.0.[0-9][!0-9]* | */7.0.1[0-3][!0-9]*)
    fail "MongoDB 8 does not start on Linux $kernel. Install kernel 7.0.14 or newer, or run this again with MONGODB_VERSION=7.0."
    ;;
esac

# Hexadecimal needs no escaping in a connection string.
secret() { od -An -N32 -tx1 /dev/urandom | tr -d ' \n'; }

umask 077
cat >.env <<EOF
# Fill in these two. Keep the single quotes.
SMTP_URL=''
MAIL_FROM=''

PERENNIAL_DOMAIN='$(printf %s "$1" | tr A-Z a-z)'
PERENNIAL_TLS='$tls'

# Keep a copy of these two away from the backups. No backup can be restored without the master key.
PERENNIAL_MASTER_KEY='$(head -c 32 /dev/urandom | base64)'
AUTH_SECRET='$(secret)'

PROXY_SECRET='$(secret)'
MONGODB_PASSWORD='$(secret)'
MONGODB_ROOT_PASSWORD='$(secret)'
MONGODB_REPLICA_KEY='$(secret)'
POSTGRES_PASSWORD='$(secret)'
STAGING_PASSWORD='$(secret)'
EOF
[ -z "${MONGODB_VERSION:-}" ] || echo "MONGODB_VERSION='$MONGODB_VERSION'" >>.env
# The containers read these as other users, whatever the umask was when they were copied.
chmod -R a+rX Caddyfile mongodb temporal
echo "Wrote $PWD/.env. Set SMTP_URL and MAIL_FROM in it, then run: docker compose up -d"
