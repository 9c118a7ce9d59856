#!/bin/sh
# Installs the packed package into PREFIX. The image, the offline bundle and servers without containers all use it.
# Needs Node 26 and npm on PATH.
set -eu

if [ $# -ne 2 ] || [ ! -f "$1" ]; then
  echo 'usage: install.sh perennial-VERSION.tgz PREFIX' >&2
  exit 2
fi
if [ "$(node -p 'Number.parseInt(process.versions.node, 10)')" -lt 26 ]; then
  echo "Perennial needs Node 26 or newer, but the node on PATH is $(node --version)" >&2
  exit 2
fi
umask 022
mkdir -p "$2"
prefix=$(realpath "$2")
package=$prefix/lib/node_modules/perennial
draft=$(mktemp -d "$prefix/install.XXXXXX")
trap 'rm -rf "$draft"' EXIT
tar -xzf "$1" -C "$draft" --no-same-owner
cd "$draft"

# `npm install` ignores the shrinkwrap of a local tarball. `npm ci` installs exactly its versions, and checks their hashes.
cp package/dist/npm-shrinkwrap.json package-lock.json
node -p 'JSON.stringify(require("./package-lock.json").packages[""])' >manifest
mv manifest package.json
npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
mv node_modules package/

mkdir -p "$prefix/bin" "$prefix/lib/node_modules"
rm -rf "$package"
mv package "$package"
for name in perennial perennial-site-agent; do
  chmod +x "$package/packages/cli/bin/$name.mjs"
  ln -sf "../lib/node_modules/perennial/packages/cli/bin/$name.mjs" "$prefix/bin/$name"
done

# The browser that prints PDFs normally unpacks itself into /tmp, which may be small or mounted noexec.
rm -rf "$prefix/browser"
mkdir "$prefix/browser"
cd "$package"
TMPDIR=$prefix/browser node --input-type=module \
  -e 'import chromium from "@sparticuz/chromium"; await chromium.executablePath();'
chmod -R u+w,go-w,a+rX "$prefix/browser"
