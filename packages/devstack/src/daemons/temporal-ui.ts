import { join } from 'node:path';
import { entryPoint } from '../here.ts';
import type { Place } from '../place.ts';
import type { Ports } from '../ports.ts';
import type { ChildSpec } from '../process/supervised.ts';
import { nodeEnv } from '../services.ts';

export const temporalUiSpec = (place: Place, ports: Ports, intakeUrl: string): ChildSpec => ({
  name: 'temporalUi',
  command: process.execPath,
  args: [
    '--optimize-for-size',
    entryPoint('packages/devstack/src/temporal-ui/main.ts'),
    '--http',
    `${ports.temporalUi}`,
    '--behind',
    `${ports.temporalUiBehind}`,
    '--sign-in',
    `${intakeUrl}/sign-in`,
    ...(place.env.PERENNIAL_TEMPORAL_UI_WRITE === 'on' ? ['--writable'] : []),
  ],
  env: { ...nodeEnv(place.root), ...place.env },
  cwd: place.dir,
  log: join(place.dir, 'log', 'temporal-ui.log'),
  graceMs: 3_000,
  ready: async () => {
    const settings = `http://127.0.0.1:${ports.temporalUi}/api/v1/settings`;
    return (await fetch(settings, { signal: AbortSignal.timeout(2_000) })).ok;
  },
});
