import { readSbomWithPurls } from '@perennial/domain/delivery/release/sbom/read';
import { expect, test } from 'vitest';
import { inventoryOf, matchesOf, worstOf } from './match.ts';
import { osvAdvisory } from './osv.ts';
import { severityOf } from './rating.ts';
import { alpine, composer, debian, maven, nuGet, pep440, rpm, rubyGems, semantic } from './versions.ts';

test.for(
  [
    [semantic, '0.0.0-20200101-abc 1.0.0-rc.2 1.0.0-rc.10 v1.0.0 1.2 1.10.0'],
    [pep440, '1.0.dev1 1.0a1.dev1 1.0a1 1.0b2 1.0rc1 1.0 1.0.post1.dev1 1.0.post1 1.0.1 1.10 1!0.1'],
    [
      maven,
      '2.0-alpha1 2.0-beta9 2.0-beta10 2.0-M1 2.0-RC1 2.0-SNAPSHOT 2.0.RELEASE 2.0-sp1 2.0-jre 2.0.1 2.13.4.2',
    ],
    [debian, '1.0~rc1-1 1.0-1~deb12u1 1.0-1 1.0-1+deb12u2 1.0-1+deb12u10 1.0a-1 1.0.1-1 1:0.9-1'],
    [alpine, '1.1.1_rc1-r9 1.1.1-r2 1.1.1-r10 1.1.1_p1-r0 1.1.1q-r0 1.1.1t-r0 1.1.2-r0'],
    [rpm, '1.1~rc1-1 1.1-1 1.1^git1-1 1:1.1m-5.oe2203 1.1m-20.oe2203 1.1m-20.oe2203sp1 1.1.0-1'],
    [nuGet, '1.0.0-Alpha 1.0.0-beta 1.0 1.0.0.1'],
    [rubyGems, '7.0.0.beta1 7.0.0.rc1 7.0.0 7.0.0.1'],
    [composer, '1.0.0-beta1 v1.0.0 1.0.0-p1 1.0.1'],
  ].map(([compare, text]) => [text, compare]),
)('%s is ascending', ([text, compare]) => {
  const versions = text.split(' ');
  for (const [i, a] of versions.entries())
    for (const [j, b] of versions.entries())
      expect([a, b, Math.sign(compare(a, b))]).toEqual([a, b, Math.sign(i - j)]);
  expect(compare('latest', versions[0])).toBeUndefined();
});

const verdict = (ecosystem, name, entry, purl, version = '') => {
  const { affected } = osvAdvisory.parse({
    id: 'T-1',
    modified: '2026-01-01T00:00:00Z',
    affected: [{ package: { ecosystem, name }, ...entry }],
  });
  return worstOf(
    matchesOf(affected, inventoryOf([{ name: 'lib', version, purl }])).map((match) => match.verdict),
  );
};
const range = (type, ...events) => ({ ranges: [{ type, events }] });
const below2 = range('ECOSYSTEM', { introduced: '0' }, { fixed: '2.0.0' });

test('ranges begin at introduced, end before fixed or with last_affected, in any order', () => {
  const entry = range(
    'SEMVER',
    { last_affected: '3.1.0' },
    { fixed: '2.0.0' },
    { introduced: '3.0.0' },
    { introduced: '1.0.0' },
  );
  const affected = ['0.9.0', '1.0.0', '2.0.0-rc.1', '2.0.0', '3.0.0', '3.1.0', '3.1.1'].filter(
    (version) => verdict('npm', 'lib', entry, `pkg:npm/lib@${version}`) === 'affected',
  );
  expect(affected).toEqual(['1.0.0', '2.0.0-rc.1', '3.0.0', '3.1.0']);
});

test.for([
  ['affected', 'npm', '@acme/lib', below2, 'pkg:npm/%40acme/lib@1.0.0'],
  ['unaffected', 'npm', 'lib', below2, 'pkg:npm/%40acme/lib@1.0.0'],
  ['unaffected', 'npm', 'lib', below2, 'pkg:pypi/lib@1.0.0'],
  ['affected', 'PyPI', 'My_Lib', { versions: ['1.0'] }, 'pkg:pypi/my-lib@1.0.0'],
  ['affected', 'Maven', 'org.acme:lib', below2, 'pkg:maven/org.acme/lib@2.0.0-rc1?type=jar'],
  ['affected', 'Go', 'example.com/a/lib', below2, 'pkg:golang/example.com/a/lib@v1.0.0%2Bincompatible'],
  ['affected', 'Debian:12', 'ssl', below2, 'pkg:deb/debian/libssl3@1.0-1?upstream=ssl&distro=debian-12.4'],
  ['unaffected', 'Debian:11', 'lib', below2, 'pkg:deb/debian/lib@1.0-1?distro=debian-12'],
  ['unknown', 'Debian:11', 'lib', below2, 'pkg:deb/debian/lib@1.0-1'],
  ['unknown', 'npm', 'lib', below2, 'pkg:npm/lib@latest'],
  ['unknown', 'npm', 'lib', below2, 'pkg:npm/lib'],
  ['unknown', 'npm', 'lib', below2, undefined, '1.0.0'],
  ['unknown', 'npm', 'lib', range('GIT', { introduced: 'abc123' }), 'pkg:npm/lib@1.0.0'],
  ['unknown', 'CRAN', 'lib', below2, 'pkg:cran/lib@3.0'],
])('%s: %s %s', ([wanted, ...given]) => expect(verdict(...given)).toBe(wanted));

test.each([
  ['CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:U/C:H/I:H/A:H', 'critical'],
  ['CVSS:3.0/AV:N/AC:L/PR:N/UI:R/S:C/C:L/I:L/A:N', 'medium'],
  ['CVSS:4.0/AV:N/AC:L/AT:N/PR:N/UI:N/VC:H/VI:H/VA:H/SC:N/SI:N/SA:N/E:U', 'critical'],
  ['AV:N/AC:L/Au:N/C:P/I:P/A:P', 'high'],
  ['Moderate', 'medium'],
  ['CVSS:3.1/AV:N/AC:L/PR:X', undefined],
  ['CVSS:4.0/AV:N/ZZ:1', undefined],
  ['CVSS:9.0/AV:N', undefined],
])('%s is rated %s', (rating, severity) => {
  expect(severityOf(rating)).toBe(severity);
});

const fixes = {
  'Debian:12': '3.0.11-1~deb12u2',
  'Alpine:v3.16': '1.1.1t-r0',
  'openEuler:22.03-LTS': '1.1.1m-20.oe2203',
  'Mageia:9': '1.1.1m-20',
};
const opensslIn = (ecosystem, sbom) => {
  const { components } = readSbomWithPurls(Buffer.from(JSON.stringify(sbom))).sbom;
  const entry = {
    package: { ecosystem, name: 'openssl' },
    versions: [],
    ...range('ECOSYSTEM', { introduced: '0' }, { fixed: fixes[ecosystem] }),
  };
  return worstOf(matchesOf([entry], inventoryOf(components)).map((match) => match.verdict));
};
const libssl = 'deb/debian/libssl3@3.0.9-1?distro=debian-12.1';
const rpmLibs = (release) =>
  `openssl-libs@1.1.1m-${release}.oe2203?epoch=1&upstream=openssl-1.1.1m-${release}.oe2203.src.rpm`;

test.for([
  ['affected', 'Debian:12', libssl, { SrcName: 'openssl' }],
  ['unaffected', 'Debian:12', libssl, { SrcName: 'other' }],
  ['unaffected', 'Debian:12', libssl, { SrcName: 'openssl', SrcVersion: '3.0.11', SrcRelease: '1' }],
  ['affected', 'Debian:12', `${libssl}&source=openssl`],
  ['unknown', 'Debian:12', libssl],
  ['affected', 'Debian:12', 'deb/debian/openssl@3.0.9-1?distro=bookworm'],
  ['unaffected', 'Debian:12', 'deb/debian/openssl@3.0.11-1?distro=bookworm'],
  ['unknown', 'Debian:12', 'deb/uos/libssl3@3.0.9-1?distro=uos-20&upstream=openssl'],
  ['affected', 'Alpine:v3.16', 'apk/alpine/libssl1.1@1.1.1q-r0?distro=3.16.2&origin=openssl'],
  ['unknown', 'openEuler:22.03-LTS', `rpm/openeuler/${rpmLibs(5)}`],
  ['affected', 'openEuler:22.03-LTS', `rpm/openeuler/${rpmLibs(5)}&distro=openeuler-22.03`],
  ['unaffected', 'openEuler:22.03-LTS', `rpm/openeuler/${rpmLibs(21)}&distro=openeuler-22.03`],
  ['unknown', 'Mageia:9', `rpm/mageia/${rpmLibs(5)}`],
])('%s: openssl in %s, with %s', ([wanted, ecosystem, path, trivy = {}]) => {
  const properties = Object.entries(trivy).map(([name, value]) => ({
    name: `aquasecurity:trivy:${name}`,
    value,
  }));
  const components = [{ name: /([^/]+)@/.exec(path)[1], purl: `pkg:${path}`, properties }];
  expect(opensslIn(ecosystem, { bomFormat: 'CycloneDX', specVersion: '1.6', components })).toBe(wanted);
});

test('the source package is read from SPDX too', () => {
  const externalRefs = [{ referenceType: 'purl', referenceLocator: `pkg:${libssl}` }];
  const packages = [
    { SPDXID: 'a', name: 'libssl3', sourceInfo: 'built package from: openssl 3.0.9-1', externalRefs },
  ];
  expect(opensslIn('Debian:12', { spdxVersion: 'SPDX-2.3', packages })).toBe('affected');
});
