import { expect, test } from 'vitest';
import { compacted } from './shared.ts';

const spec = (name, env = {}) => ({ name, args: [`${name}.ts`], env });
const layout = (env) =>
  compacted(
    ['intake', 'notification', 'reporting', 'console', 'worker'].map((name) => spec(name, env)),
    [spec('mail')],
  ).map(({ name, guests = [] }) => [name, ...guests].join(' '));

test('the HTTP services share a process, unless each needs its own tracer', () => {
  expect(layout({})).toEqual(['intake notification reporting console mail', 'worker']);
  expect(layout({ OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:4318' })).toEqual([
    'console mail',
    'intake',
    'notification',
    'reporting',
    'worker',
  ]);
});
