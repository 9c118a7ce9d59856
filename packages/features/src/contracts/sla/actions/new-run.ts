import { randomBytes } from 'node:crypto';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { NewRun, RunReason, RunTarget } from '@perennial/store/platform/run/port';
import retry from 'p-retry';
import type { Store } from '../../../store.ts';
import type { TargetStore } from './targets.ts';

type Plan = {
  reason: RunReason;
  source: string;
  contracts: Contract[];
  timeZone: string;
  effectiveFrom: number;
  items: RunTarget[];
};

export const newRun = ({ contracts, ...plan }: Plan): NewRun => ({
  ...plan,
  id: `run-${randomBytes(6).toString('hex')}`,
  contracts: contracts.map(({ id, customer, version }) => ({ id, customer, version })),
});

const outpaced = new Error(
  'the same contract or calendar was changed ten times over while one change was prepared',
);

/** Retries a few times if a concurrent change has taken the version. */
export const untilWritten = <T>(attempt: () => Promise<T | 'outpaced'>): Promise<T> =>
  retry(
    async () => {
      const outcome = await attempt();
      if (outcome === 'outpaced') throw outpaced;
      return outcome;
    },
    { retries: 9, minTimeout: 0, shouldRetry: ({ error }) => error === outpaced },
  );

export type AmendStore = TargetStore & Pick<Store, 'contracts'>;
