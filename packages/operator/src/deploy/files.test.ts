/** The deployment files agree with the code. The soak tests beside this file check them with Compose, Caddy and Helm. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { breaksMongoDb8 } from '../doctor/host.ts';
import { composeImages } from '../pack/compose-images.ts';
import { planServe } from '../run/plan.ts';
import { processNames } from '../run/processes.ts';
import { composeCopy, filledIn, readDeployFile } from './testing/files.ts';

const { services } = parse(readDeployFile('compose/compose.yaml'), { merge: true });

test('every deployment starts every process through `perennial serve`, which adds its Node flags', () => {
  expect(readDeployFile('image/Dockerfile')).toContain('ENTRYPOINT ["tini", "--", "perennial"]');
  expect(readDeployFile('systemd/perennial@.service')).toMatch(/^ExecStart=\S+\/perennial serve %i$/m);
  expect(Object.keys(parse(readDeployFile('helm/perennial/values.yaml')).processes)).toEqual(processNames);
  for (const name of processNames) {
    expect(services[name].command).toEqual(['serve', name]);
    expect(readDeployFile('systemd/perennial.target')).toContain(`perennial@${name}.service`);
  }
});

test('the image, Compose and the chart name the versions of package.json', () => {
  const { version, engines } = JSON.parse(readDeployFile('../package.json'));
  expect(readDeployFile('image/Dockerfile')).toContain(`NODE_IMAGE=node:${engines.node.replace('>=', '')}.`);
  expect(readDeployFile('image/Dockerfile')).toContain(`ARG VERSION=${version}\n`);
  expect(services.intake.image).toContain(`perennial:${version}}`);
  expect(parse(readDeployFile('helm/perennial/Chart.yaml')).appVersion).toBe(version);
});

test('in Compose, only the proxy publishes ports', () => {
  expect(Object.keys(services).filter((name) => services[name].ports)).toEqual(['proxy']);
});

test("the units' settings are valid once they are filled in", () => {
  const template = parseEnv(readDeployFile('systemd/perennial.env'));
  const blanks = Object.entries(filledIn).filter(([name]) => template[name] === '');
  for (const name of processNames)
    expect(planServe(name, { ...template, ...Object.fromEntries(blanks) }).faults).toEqual([]);
});

test('configure.sh writes private secrets once, and never replaces them', () => {
  const { folder, configure } = composeCopy();
  const file = join(folder, '.env');
  expect(configure('Desk.Example.com', 'ops@example.com').status).toBe(0);
  const written = readFileSync(file, 'utf8');
  const env = parseEnv(written);
  expect(env).toMatchObject({ PERENNIAL_DOMAIN: 'desk.example.com', PERENNIAL_TLS: 'ops@example.com' });
  expect(Buffer.from(env.PERENNIAL_MASTER_KEY ?? '', 'base64')).toHaveLength(32);
  expect(env.MONGODB_PASSWORD).not.toBe(env.MONGODB_ROOT_PASSWORD);
  expect(statSync(file).mode & 0o777).toBe(0o600);

  expect(configure('desk.example.com', 'internal').stderr).toContain('.env already exists');
  expect(readFileSync(file, 'utf8')).toBe(written);
});

test.each([
  [[], 'usage'],
  [['192.0.2.10', 'ops@example.com'], 'For an IP address'],
  [['https://desk.example.com', 'internal'], 'must be a host name'],
  [['desk.example.com:443', 'internal'], 'must be a host name'],
  [['desk.example.com', 'files'], 'tls/cert.pem'],
  [['desk.example.com', 'auto'], 'must be an email address'],
  [['desk.example.com', "o'brien@example.com"], 'not a valid email address'],
])('configure.sh refuses %j', (args, message) => {
  const { folder, configure } = composeCopy();
  expect(configure(...args)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
  expect(existsSync(join(folder, '.env'))).toBe(false);
});

test.each([
  ['6.1.19', false],
  ['6.18.9-arch1', false],
  ['6.19.0', true],
  ['7.0.0-14-generic', true],
  ['7.0.13', true],
  ['7.0.14', false],
  ['7.0.100', false],
  ['7.1.5', false],
])('configure.sh and doctor agree on whether Linux %s breaks MongoDB 8', (kernel, breaks) => {
  expect(breaksMongoDb8(kernel)).toBe(breaks);
  expect(composeCopy(kernel).configure('desk.example.com', 'internal').status).toBe(breaks ? 2 : 0);
  const { folder, configure } = composeCopy(kernel, { MONGODB_VERSION: '7.0' });
  configure('desk.example.com', 'internal');
  expect(parseEnv(readFileSync(join(folder, '.env'), 'utf8')).MONGODB_VERSION).toBe('7.0');
});

test('every stage of the image is for x64, and names one tarball', () => {
  expect(readDeployFile('image/Dockerfile')).not.toMatch(/^FROM (?!--platform=linux\/amd64)|\*\.tgz/m);
});

test('the offline bundle gets all six other images', () => {
  const pinned = expect.stringMatching(/^docker\.io\/[\w/-]+:[\d.]+$/);
  expect(composeImages(readDeployFile('compose/compose.yaml'))).toEqual(Array(6).fill(pinned));
});
