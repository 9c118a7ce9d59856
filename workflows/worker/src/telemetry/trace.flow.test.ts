/** Where a trace ends in a workflow. */
import { fileURLToPath } from 'node:url';
import { parseTraceparent, type WorkflowSpan } from '@perennial/domain/platform/trace/rules';
import { freshName } from '@perennial/testkit/stack/fresh';
import { Client, Connection } from '@temporalio/client';
import { defaultPayloadConverter, type Headers } from '@temporalio/common';
import { bundleWorkflowCode, DefaultLogger, NativeConnection, Worker } from '@temporalio/worker';
import { afterAll, beforeAll, expect, inject, test } from 'vitest';

const traceId = 'ab'.repeat(16);
const traceparent = defaultPayloadConverter.toPayload(`00-${traceId}-${'cd'.repeat(8)}-01`);
const taskQueue = freshName('trace');
let seen: { steps: Record<string, string | undefined>; spans: WorkflowSpan[] };
let run: (type: string, headers: Headers) => Promise<typeof seen.steps>;
let stop: () => Promise<void>;

beforeAll(async () => {
  const [address, namespace] = [inject('temporal'), inject('namespace')];
  const [connection, native] = [
    await Connection.connect({ address }),
    await NativeConnection.connect({ address }),
  ];
  const worker = await Worker.create({
    connection: native,
    namespace,
    taskQueue,
    // Every task replays the history, which must neither repeat a span nor change its id.
    maxCachedWorkflows: 0,
    workflowBundle: await bundleWorkflowCode({
      workflowsPath: fileURLToPath(import.meta.resolve('./testing/workflows.ts')),
      workflowInterceptorModules: [
        fileURLToPath(import.meta.resolve('@perennial/definitions/platform/telemetry/interceptors')),
      ],
      logger: new DefaultLogger('ERROR'),
    }),
    sinks: { trace: { span: { fn: (_, span) => void seen.spans.push(span) } } },
    activities: { note: async () => {} },
    interceptors: {
      activity: [
        () => ({
          inbound: {
            execute(input, next) {
              const header = input.headers.traceparent;
              seen.steps[`${input.args[0]}`] = header && defaultPayloadConverter.fromPayload(header);
              return next(input);
            },
          },
        }),
      ],
    },
  });
  const running = worker.run();
  run = async (type, headers) => {
    seen = { steps: {}, spans: [] };
    const workflow = [{ startWithDetails: (input, next) => next({ ...input, headers }) }];
    const client = new Client({ connection, namespace, interceptors: { workflow } });
    await client.workflow.execute(type, { taskQueue, workflowId: freshName('trace') });
    return seen.steps;
  };
  stop = async () => {
    worker.shutdown();
    await running;
    await Promise.all([native.close(), connection.close()]);
  };
});
afterAll(() => stop());

test('a trace reaches activities and children, and ends at a timer', async () => {
  const steps = await run('withTimer', { traceparent });
  const [parent, child] = seen.spans;
  expect(seen.spans.map(({ name }) => name)).toEqual(['workflow withTimer start', 'workflow child start']);
  expect(parseTraceparent(steps.first)).toMatchObject({ traceId, spanId: parent?.spanId });
  expect(child?.parent).toBe(steps.first);
  expect(parseTraceparent(steps.child)).toMatchObject({ traceId, spanId: child?.spanId });
  expect(steps).toHaveProperty(['after the timer'], undefined);
});

test('a trace ends at continue-as-new', async () => {
  expect(await run('continued', { traceparent })).toStrictEqual({
    'first': expect.stringContaining(traceId),
    'next run': undefined,
  });
});

test.each([
  ['an expired trace', { traceparent, 'trace-expires': defaultPayloadConverter.toPayload(1) }],
  ['a header that cannot be decoded', { traceparent: { data: Uint8Array.of(1) } }],
  ['no header', {}],
])('with %s, nothing is passed on and the workflow completes', async (_, headers) => {
  expect(await run('continued', headers)).toStrictEqual({ 'first': undefined, 'next run': undefined });
});
