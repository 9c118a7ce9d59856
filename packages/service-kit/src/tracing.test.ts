import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { currentTraceparent } from '@perennial/domain/platform/trace/context';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { createApp } from './app.ts';
import { parseEnv, tracingSettings } from './env.ts';
import { createLogger } from './logger.ts';
import { inSpan, startTracing, stopTracing, workflowIdAttribute } from './tracing.ts';

afterEach(stopTracing);

const traceTo = async ({ status = 200, ratio = 1 } = {}) => {
  const seen = { bodies: '', warnings: [] as string[] };
  const server = createServer(async (request, response) => {
    seen.bodies += await text(request);
    response.writeHead(status).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const endpoint = `http://127.0.0.1:${server.address().port}`;
  const logger = { warn: (_, message) => seen.warnings.push(message) };
  await startTracing(
    'test',
    { OTEL_EXPORTER_OTLP_ENDPOINT: endpoint, OTEL_TRACES_SAMPLER_ARG: ratio },
    logger,
  );
  return seen;
};

const traceIdOf = async (traceparent: string) => {
  const { app } = createApp({ name: 'test', logger: createLogger('test', 'silent'), now: Date.now });
  return (await app.request('/x', { headers: { traceparent } })).headers.get('X-Trace-Id');
};
const traceId = 'ab'.repeat(16);
const valid = `00-${traceId}-${'cd'.repeat(8)}-01`;

test('without an endpoint there is no trace, even if the caller has one', async () => {
  await startTracing('test', { OTEL_TRACES_SAMPLER_ARG: 1 }, createLogger('test', 'silent'));
  expect(await inSpan('work', { parent: valid }, async () => currentTraceparent())).toBeUndefined();
  expect(await traceIdOf(valid)).toBeNull();
});

test("a caller's trace is continued, and an invalid header starts a new one", async () => {
  await traceTo();
  expect(await traceIdOf(valid)).toBe(traceId);
  for (const header of ['', 'wang@acme.example', `${valid}-more`, valid.replace(traceId, '0'.repeat(32))])
    expect(await traceIdOf(header)).toMatch(/^(?!0{32}|(ab){16})[\da-f]{32}$/);
});

test('a failure is exported with its class and without its message', async () => {
  const seen = await traceTo();
  await expect(inSpan('work', {}, () => Promise.reject(new RangeError('wang@acme.example')))).rejects.toThrow(
    'wang',
  );
  await stopTracing();
  await expect.poll(() => seen.bodies).toContain('RangeError');
  expect(seen.bodies).not.toContain('wang');
});

test('a trace that is not sampled passes that decision on', async () => {
  await traceTo({ ratio: 0 });
  expect(await inSpan('work', {}, async () => currentTraceparent())).toMatch(/-00$/);
});

test('a collector that refuses spans is logged and fails no work', async () => {
  const seen = await traceTo({ status: 401 });
  expect(await inSpan('work', {}, async () => 7)).toBe(7);
  await stopTracing();
  await expect.poll(() => seen.warnings).toEqual([expect.stringContaining('failed to export spans')]);
});

test('only the workflow ids of numbered records are exported', () => {
  expect(workflowIdAttribute('ticket/huaxin/T-1042')).toEqual({
    'temporal.workflow.id': 'ticket/huaxin/T-1042',
  });
  for (const id of ['erasure/huaxin/zhang-san', 'approval/huaxin/A-1/zhang-san', undefined])
    expect(workflowIdAttribute(id)).toEqual({});
});

test.each([
  ['OTEL_EXPORTER_OTLP_ENDPOINT', 'collector:4318'],
  ['OTEL_TRACES_SAMPLER_ARG', '50'],
  ['OTEL_TRACES_SAMPLER_ARG', 'half'],
])('%s=%s is refused', (name, value) => {
  expect(parseEnv(tracingSettings, { [name]: value })).toMatchObject({ ok: false, faults: [{ name }] });
});
