/** Keeps each site's patch deadlines, and one ticket for all that are open. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { dateAt } from '@perennial/domain/time/dates';
import type { UseCaseDeps } from '../../../deps.ts';
import { endSystemTicket, giveSystemCommand } from '../../../desk/ticket/actions/end-system-ticket.ts';
import { localeOfSite, openFinding } from '../../../desk/ticket/actions/finding.ts';
import {
  attempt,
  bilingual,
  findingTexts,
  protectionTexts,
  systemScope,
} from '../../protection/actions/ticket.ts';
import type { PatchStatus } from '../records.ts';
import { isNamed, nextExposures, type Vulnerability } from '../rules/exposure.ts';
import { type Assessment, assess, releasesAt } from './assess.ts';

const trackTicket = async (
  deps: UseCaseDeps,
  vulnerabilities: Vulnerability[],
  site: Site,
  status: PatchStatus,
): Promise<void> => {
  const { tenant, id, exposures, ticket, reported, episodes } = status;
  const scope = systemScope(tenant);
  const fingerprint = `patch/${id}/${episodes + 1}`;
  const save = (action: string, changed: Partial<PatchStatus>) =>
    deps.store.patchStatuses.update(scope, id, (old) =>
      old.episodes === episodes ? { record: { ...old, ...changed }, action } : undefined,
    );
  const open = exposures
    .filter(({ closedAt }) => closedAt === undefined)
    .toSorted((a, b) => a.dueAt - b.dueAt);
  if (open.length === 0 && ticket !== undefined) {
    await endSystemTicket(deps, scope, ticket, {
      id: `${fingerprint}/ended`,
      reason: bilingual((t) => t('patch.done', { site: site.name })),
    });
    await save('cleared', { ticket: undefined, reported: [], episodes: episodes + 1 });
  }
  const gone = reported.filter((advisory) => !open.some((one) => one.advisory === advisory));
  if (open.length > 0 && gone.length > 0 && ticket !== undefined) {
    const found = await deps.store.tickets.get(scope, ticket);
    const t = protectionTexts(await localeOfSite(deps, scope, id));
    if (found?.archived === false)
      await giveSystemCommand(deps, scope, found.record, `${fingerprint}/gone/${status.rev}`, 'updates', {
        text: t('patch.gone', { site: site.name, advisories: gone.join(', ') }),
        visibility: 'public',
      });
    await save('reported', { reported: reported.filter((one) => !gone.includes(one)) });
  }
  const fresh = open.filter(({ advisory }) => !reported.includes(advisory));
  if (fresh.length === 0) return;
  const found = fresh.map(({ advisory, dueAt }) => ({
    advisory,
    dueAt,
    ...vulnerabilities.find((one) => isNamed(one, advisory)),
  }));
  const lines = found.map(
    ({ advisory, dueAt, summary = '' }) => `${dateAt(site.timeZone, dueAt)} ${advisory} ${summary}`,
  );
  await save('reported', {
    ticket: await openFinding(deps, scope, {
      key: `${fingerprint}/${textHash([...lines, ...fresh.map(({ since }) => since)].join()).slice(0, 16)}`,
      fingerprint,
      site: id,
      run: 'advisories',
      level: found.some(({ severity }) => severity === 'critical') ? 'P2' : 'P3',
      texts: findingTexts(
        (t) => t('patch.title', { site: site.name }),
        (t) => t('patch.text', { site: site.name }),
        () => lines,
      ),
    }),
    reported: open.map(({ advisory }) => advisory),
  });
};

const trackSite = async (
  deps: UseCaseDeps,
  tenant: string,
  assessment: Assessment,
  site: Site,
): Promise<void> => {
  const { patchStatuses, securityPolicies } = deps.store;
  const [scope, { id, customer }, now] = [systemScope(tenant), site, deps.now()];
  const verdicts = assessment.vulnerabilities.map(
    (one) => [one, assessment.verdictAt(site, one).verdict] as const,
  );
  if (!(await patchStatuses.get(scope, id))) {
    if (!verdicts.some(([, verdict]) => verdict === 'affected')) return;
    await patchStatuses.create(scope, {
      id,
      customer,
      exposures: [],
      reported: [],
      episodes: 0,
      openedAt: now,
    });
  }
  const patchDays = (await securityPolicies.get(scope, id))?.settings.patchDays;
  const status = await patchStatuses.update(scope, id, (old) => {
    const exposures = nextExposures(old.exposures, { releases: releasesAt(site), patchDays, verdicts }, now);
    if (canonicalText(exposures) === canonicalText(old.exposures)) return undefined;
    // A deadline that has moved is reported again.
    const moved = old.exposures.filter(({ dueAt }, i) => dueAt !== exposures[i]?.dueAt);
    const reported = old.reported.filter((one) => !moved.some(({ advisory }) => advisory === one));
    return { record: { ...old, exposures, reported }, action: 'changed' };
  });
  if (status) await trackTicket(deps, assessment.vulnerabilities, site, status);
};

export const trackPatches = async (deps: UseCaseDeps, tenant: string): Promise<void> => {
  const assessment = await assess(deps.store, systemScope(tenant));
  for (const site of assessment.sites)
    await attempt(deps, 'update the patch deadlines', { tenant, site: site.id }, () =>
      trackSite(deps, tenant, assessment, site),
    );
};
