/** A revalidation's job. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { JobDeps } from '../../../background.ts';
import { currentPack, scopeOf, siteUpgradeOf } from '../queries/pack.ts';
import { installedSince } from '../queries/status.ts';
import { repeatableTests } from '../rules/pack.ts';
import type { Revalidation } from '../rules.ts';
import { remind } from './notify.ts';
import { refresh } from './refresh.ts';
import { followSignature } from './sign.ts';
import { withdrawIfStale } from './stale.ts';
import { submission } from './submit.ts';

type Deps = Pick<JobDeps, 'store' | 'now' | 'consoleUrl' | 'client' | 'repeatTests'>;

const repeatProbes = async ({ store, repeatTests }: Deps, record: Revalidation): Promise<Revalidation> => {
  const { pack } = await currentPack(store, record);
  if ((await installedSince(store, record)) !== undefined)
    await repeatTests(await siteUpgradeOf(store, record), repeatableTests(pack));
  const stored = await store.revalidations.update(scopeOf(record), record.no, (old) => ({
    record: { ...old, repeatAt: undefined },
    action: 'repeated',
  }));
  return stored ?? record;
};

/** People submit what people have worked on, so that they can still correct it. */
const needsNobody = ({ progress, editions, editedAt }: Revalidation): boolean =>
  progress?.conclusion === 'passed' && editions.length === 0 && editedAt === undefined;

export const followRevalidation = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope = vendorOf({ tenant: job.tenant, requestId: job.id });
  await store.jobs.setDue('revalidation', job, now() + hourMs);
  const found = await store.revalidations.get(scope, job.id);
  if (!found) return jobDone;
  const record = await refresh(store, found.repeatAt === undefined ? found : await repeatProbes(deps, found));
  await withdrawIfStale(deps, record);
  if (record.state !== 'open') await followSignature(deps, record);
  else if (needsNobody(record)) {
    const edit = await submission(store, record);
    await store.revalidations.update(scope, record.no, ({ rev }) => (rev === record.rev ? edit : undefined));
  } else await remind(deps, record);
  return jobDone;
};
