import { join } from 'node:path';
import { entryPoint } from '../here.ts';
import type { Place } from '../place.ts';
import type { Ports } from '../ports.ts';
import type { ChildSpec } from '../process/supervised.ts';
import { nodeEnv } from '../services.ts';
import { accepts, answersReady } from './probe.ts';

export const mailSpec = (place: Place, ports: Ports): ChildSpec => ({
  name: 'mail',
  command: process.execPath,
  args: [
    '--optimize-for-size',
    entryPoint('packages/devstack/src/mail/main.ts'),
    '--folder',
    join(place.dir, 'mail'),
    '--smtp',
    `${ports.smtp}`,
    '--http',
    `${ports.mailUi}`,
    '--intake',
    `http://127.0.0.1:${ports.intake}`,
    '--console',
    `http://localhost:${ports.console}`,
  ],
  env: { ...nodeEnv(place.root), ...place.env },
  cwd: place.dir,
  log: join(place.dir, 'log', 'mail.log'),
  graceMs: 3_000,
  ready: async () => (await accepts(ports.smtp)) && (await answersReady(ports.mailUi)),
});
