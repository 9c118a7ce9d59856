import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensureProgram } from '@perennial/devstack/programs';
import { afterAll, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { planServe } from '../run/plan.ts';
import { processNames } from '../run/processes.ts';
import { startApiServer } from './testing/api-server.ts';
import { deployPath, filledIn, readDeployFile } from './testing/files.ts';

type Variable = { name: string; value?: string };

const folder = mkdtempSync(join(tmpdir(), 'helm-'));
afterAll(() => rmSync(folder, { recursive: true }));
const program = await ensureProgram('helm');

const required = {
  image: { repository: 'registry.example.com/perennial' },
  host: 'desk.example.com',
  existingSecret: 'perennial',
  mailFrom: filledIn.MAIL_FROM,
  temporal: { address: 'temporal:7233' },
  networkPolicy: {
    ingressFrom: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'traefik' } } }],
  },
};
const everything = {
  env: { MIGRATION_HEARTBEAT_MS: 60_000, OTEL_EXPORTER_OTLP_ENDPOINT: 'http://collector:4318' },
  trustedProxies: ['10.244.0.0/16'],
  temporal: { address: 'temporal:7233', tls: { caSecret: 'ca', clientSecret: 'client' } },
  temporalUi: {
    enabled: true,
    host: 'temporal.example.com',
    oidc: { providerUrl: 'https://login.example.com', clientId: 'ui', existingSecret: 'ui' },
  },
};

const helm = (command: string, values: object = {}): string =>
  execFileSync(program, [...command.split(' '), deployPath('helm/perennial'), '--values', '-'], {
    env: { HOME: folder, KUBECONFIG: join(folder, 'kubeconfig') },
    input: JSON.stringify({ ...required, ...values }),
    encoding: 'utf8',
    stdio: 'pipe',
  });
const render = (values: object = {}) =>
  parseAllDocuments(helm('template perennial --kube-version 1.34.0', values)).map((one) => one.toJS());

test('the chart passes lint, and gives every process valid settings', () => {
  expect(helm('lint --strict', everything)).toContain('0 chart(s) failed');
  const secret: Record<string, string> = filledIn;
  const deployments = render().filter(({ kind }) => kind === 'Deployment');
  for (const name of processNames) {
    const { spec } = deployments.find(({ metadata }) => metadata.name === `perennial-${name}`);
    const [{ args, env }] = spec.template.spec.containers;
    const settings = env.map((one: Variable) => [one.name, one.value ?? secret[one.name]]);
    expect(args).toEqual(['serve', name]);
    expect(planServe(name, Object.fromEntries(settings)).faults).toEqual([]);
  }
});

test.each([
  [{ host: 'https://desk.example.com' }, '/host'],
  [{ networkPolicy: {} }, 'networkPolicy.ingressFrom is required'],
  [{ existingSecret: '' }, '/existingSecret'],
  [{ env: { AUTH_SECRET: 'in clear' } }, '/env/AUTH_SECRET'],
  [{ processes: { intake: { replica: 3 } } }, 'replica'],
  [{ temporalUi: { enabled: true, host: 'temporal.example.com' } }, '/temporalUi/oidc'],
])('the chart refuses %j', (values, message) => {
  expect(() => render(values)).toThrow(message);
});

test.each([
  [{}, '2000'],
  [{ resources: { requests: { memory: '1.5Gi' } } }, '5840'],
  [{ resources: { requests: { memory: 805_306_368 } } }, '2000'],
  [{ resources: { requests: { memory: '256M' } } }, '100'],
  [{ env: { WORKER_CACHED_WORKFLOWS: 300 } }, '300'],
])('a worker with %j caches %s workflows', (worker, value) => {
  const { spec } = render({ processes: { worker } }).find(
    ({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'perennial-worker',
  );
  expect(spec.template.spec.containers[0].env).toContainEqual({ name: 'WORKER_CACHED_WORKFLOWS', value });
});

test("the chart accepts the manual's values", () => {
  const [, example = ''] =
    /```yaml\n(.*?)```/s.exec(readDeployFile('../docs/operate/deployment-kubernetes.md')) ?? [];
  expect(Object.keys(parse(example))).toEqual(expect.arrayContaining(Object.keys(required)));
  expect(render(parse(example)).map(({ metadata }) => metadata.name)).toContain('perennial-public');
});

test('an empty list of peers admits nobody', () => {
  const policies = render({ networkPolicy: { ingressFrom: [], metricsFrom: [] } }).filter(
    ({ kind, spec }) => kind === 'NetworkPolicy' && spec.ingress,
  );
  expect(policies.map(({ metadata }) => metadata.name)).toEqual(['perennial-services', 'perennial-workers']);
});

test('an API server accepts the chart, and its pods under the restricted standard', async () => {
  const send = await startApiServer(folder);
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  await send('/api/v1/namespaces', { metadata: { name: 'desk', labels } });
  await send('/api/v1/namespaces/desk/serviceaccounts', { metadata: { name: 'default' } });
  // Nothing here would complete the set-up Job; its pod is checked below.
  expect(helm('install perennial --namespace desk --no-hooks')).toContain('STATUS: deployed');
  expect(helm('upgrade perennial --namespace desk --no-hooks', everything)).toContain('REVISION: 2');
  expect(helm(`install 1.${'x'.repeat(51)} --namespace desk --no-hooks`)).toContain('STATUS: deployed');

  const create = (spec: object) =>
    send('/api/v1/namespaces/desk/pods?dryRun=All', { metadata: { name: 'pod' }, spec });
  const pods = render(everything).flatMap(
    ({ spec }) => (spec.jobTemplate?.spec ?? spec).template?.spec ?? [],
  );
  expect(pods).toHaveLength(processNames.length + 3);
  for (const pod of pods) expect(await create(pod)).toMatchObject({ status: 201 });
  expect(await create({ ...pods[0], securityContext: {} })).toMatchObject({ status: 403 });
});
