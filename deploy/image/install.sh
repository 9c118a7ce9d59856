#!/bin/sh
# Installs the packed package into PREFIX. The image, the offline bundle and servers without containers all use it.
# Needs Node 24 and npm on PATH.
set -eu

if [ $# -ne 2 ] || [ ! -f "$1" ]; then
  echo 'usage: install.sh perennial-VERSION.tgz PREFIX' >&2
  exit 2
fi
if [ "$(node -p 'Number.parseInt(process.versions.node, 10)')" -lt 24 ]; then
  echo "Perennial needs Node 24 or newer, but the node on PATH is $(node --version)" >&2
  exit 2
fi
umask 022
mkdir -p "$2"
prefix=$(realpath "$2")
npm install --global --prefix "$prefix" --ignore-scripts --no-audit --no-fund --loglevel=error "$(realpath "$1")"

# The browser that prints PDFs normally unpacks itself into /tmp, which may be small or mounted noexec.
rm -rf "$prefix/browser"
mkdir "$prefix/browser"
cd "$prefix/lib/node_modules/perennial"
TMPDIR=$prefix/browser node --input-type=module \
  -e 'import chromium from "@sparticuz/chromium"; await chromium.executablePath();'
chmod -R u+w,go-w,a+rX "$prefix/browser"
