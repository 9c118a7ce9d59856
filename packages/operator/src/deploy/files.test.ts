/** The deployment files agree with the code. The soak tests beside this file check them with Compose, Caddy and Helm. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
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
  const { version, devDependencies } = JSON.parse(readDeployFile('../package.json'));
  expect(readDeployFile('image/Dockerfile')).toContain(`NODE_IMAGE=node:${devDependencies.node}-`);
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
