# In the root of a checkout:
#   npm pack && docker build -f deploy/image/Dockerfile -t perennial:0.5.0 .
# For linux/amd64: the browser that prints PDFs is built for it alone.
ARG NODE_IMAGE=node:26.15.1-bookworm-slim

FROM --platform=linux/amd64 ${NODE_IMAGE} AS install
ARG NPM_CONFIG_REGISTRY=https://registry.npmjs.org/
ARG VERSION=0.5.0
COPY deploy/image/install.sh perennial-${VERSION}.tgz /build/
RUN sh /build/install.sh /build/perennial-${VERSION}.tgz /opt/perennial

FROM --platform=linux/amd64 ${NODE_IMAGE}
ARG APT_MIRROR=http://deb.debian.org
# The browser needs NSS, Expat and one system font. tini reaps its processes and forwards signals.
RUN sed -i "s|http://deb.debian.org|${APT_MIRROR}|" /etc/apt/sources.list.d/debian.sources \
 && apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates fontconfig-config fonts-dejavu-core libexpat1 libnss3 tini \
 && rm -rf /var/lib/apt/lists/* \
 && groupadd --gid 10001 perennial \
 && useradd --uid 10001 --gid 10001 --home-dir /tmp --shell /usr/sbin/nologin perennial \
 && install -d -o 10001 -g 10001 -m 0700 /var/lib/perennial/anchors /var/lib/perennial/backups
COPY --from=install /opt/perennial /opt/perennial

# Only /tmp and the mounted volumes need to be writable.
ENV PATH=/opt/perennial/bin:$PATH \
    HOME=/tmp \
    HOST=0.0.0.0 \
    NODE_ENV=production \
    CHROMIUM_PATH=/opt/perennial/browser/chromium
LABEL org.opencontainers.image.title="Perennial" org.opencontainers.image.licenses="Apache-2.0"
# Numeric, so that Kubernetes can verify runAsNonRoot.
USER 10001:10001
WORKDIR /tmp
EXPOSE 4000 4100 4200 4300 4400 4401
# `perennial serve NAME` applies that process's Node flags, so no manifest repeats them.
ENTRYPOINT ["tini", "--", "perennial"]
CMD ["serve", "all"]
