import type { DrillEnd } from '@perennial/definitions/prevention/drill/contract';
import type { Job } from '@perennial/domain/platform/background/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import type { UseCaseDeps } from '../../../deps.ts';
import { endFinding, openFinding } from '../../../desk/ticket/actions/finding.ts';
import { draftOf } from '../../protection/actions/signature.ts';
import { bilingual, findingTexts, systemScope } from '../../protection/actions/ticket.ts';
import { recoveryTexts } from '../../protection/messages.ts';
import { type Drill, type DrillReport, drill as type } from '../records.ts';
import { reportApproval } from '../rules/approvals.ts';
import { stepsOf } from '../rules/checks.ts';
import { detailIn } from '../rules/detail.ts';
import { manualResult } from '../rules/manual.ts';
import { resultOf } from '../rules.ts';
import { drillReportSummary } from '../summary.ts';

const ended = (old: Drill, now: number): Drill => {
  const { no, customer, site, siteName, openedBy, plan, targets, steps } = old;
  const endedAt = plan.manual?.endedAt ?? now;
  const result = plan.manual ? manualResult(plan.manual, targets) : resultOf(stepsOf(plan), steps, targets);
  // Cancelling hides neither a failure nor a copy that may still be there.
  const isCancelled = old.cancelling && result.findings.join() === 'incomplete';
  if (old.state === 'awaitingApproval' || isCancelled) return { ...old, state: 'cancelled', endedAt: now };
  const report: DrillReport = {
    no,
    customer,
    site,
    siteName,
    openedBy,
    plan,
    targets,
    steps,
    result,
    endedAt,
  };
  const text = canonicalText(report);
  return { ...old, state: result.outcome, endedAt, result, report: { text, hash: textHash(text) } };
};

/** Freezes the report, asks for its signatures, and opens a ticket unless the drill passed. Safe to repeat. */
export const endDrill = async (deps: UseCaseDeps, job: Job): Promise<DrillEnd> => {
  const { store, now } = deps;
  const scope = systemScope(job.tenant);
  const drill = await store.drillRuns.end(scope, job.id, (old) => {
    if (!type.isOpen(old)) return undefined;
    const record = ended(old, now());
    return { record, action: 'ended', changes: [{ path: '/state', old: old.state, new: record.state }] };
  });
  if (drill?.report && drill.result) {
    const { no, siteName: site, report, steps } = drill;
    const { outcome, findings } = drill.result;
    const wanted = reportApproval(drill, report.hash);
    const hash = report.hash.slice(0, 12);
    await requestSignature(
      deps,
      scope,
      draftOf(
        { ...wanted, summary: drillReportSummary(drill, drill.result) },
        `${site} · ${no}`,
        (t) => t(drill.plan.manual ? 'drill.reportManual' : 'drill.report', { no, site, outcome, hash }),
        now(),
      ),
      { idempotency: 'hash' },
    );
    const fingerprint = `drill/site/${drill.site}`;
    if (outcome === 'passed')
      await endFinding(
        deps,
        scope,
        fingerprint,
        bilingual((t) => t('drill.passed', { no })),
      );
    else if (drill.ticket === undefined) {
      const ticket = await openFinding(deps, scope, {
        key: `drill/${no}`,
        fingerprint,
        site: drill.site,
        run: no,
        level: outcome === 'failed' ? 'P2' : 'P3',
        texts: findingTexts(
          (t) => t(outcome === 'failed' ? 'drill.title' : 'drill.inconclusiveTitle', { no }),
          (t) => t('drill.text', { site }),
          (locale) => [
            ...findings.map((finding) => recoveryTexts(locale)(`finding.${finding}`)),
            ...steps
              .filter((step) => step.outcome !== 'passed')
              .map(
                ({ phase, name, detail }) =>
                  `${name ?? recoveryTexts(locale)(`phase.${phase}`)}: ${detailIn(locale, detail)}`,
              ),
          ],
        ),
      });
      await store.drills.update(scope, no, (old) => ({
        record: { ...old, ticket },
        action: 'ticket-opened',
      }));
    }
  }
  await store.jobs.finish('drill', job);
  return { state: drill?.state ?? 'cancelled', rpoMs: drill?.result?.rpoMs, rtoMs: drill?.result?.rtoMs };
};
