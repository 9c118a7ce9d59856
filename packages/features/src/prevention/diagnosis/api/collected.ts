import { collectorLimits } from '@perennial/domain/prevention/collector/rules';
import type { Diagnosis, Finding } from '@perennial/domain/prevention/diagnosis/rules';
import type { Locale } from '@perennial/messages/translate';
import type { IntakeDeps } from '../../../api-deps.ts';
import { collectorMessages } from '../../collector/messages.ts';
import { describeResults } from '../../collector/rules/describe.ts';
import { monitorScope } from '../../monitor/actions/results.ts';

type Line = [Finding['result'], string];

/** What the site's collectors found, without raw output. Undefined while they run. */
export const collectedFindings = async (
  { store, now }: IntakeDeps,
  { tenant, site, symptom, at, collectorRun: id }: Diagnosis,
): Promise<Finding[] | undefined> => {
  const run = id === undefined ? undefined : await store.collectorRuns.get({ tenant, id });
  if (run && run.endedAt === undefined && now() - at < 2 * collectorLimits.runMs) return undefined;
  const results = run?.results ?? [];
  const { timeZone = 'UTC' } = (await store.registers.get(monitorScope(tenant), 'sites', site)) ?? {};
  const linesIn = (locale: Locale): Line[] => {
    const { findings, gaps, normal } = describeResults(results, timeZone, locale);
    const lines = findings.map(({ text }): Line => ['fail', text]);
    // A quiet database says nothing about a wrong amount or a printer.
    if (symptom !== 'slow') return lines;
    for (const { text } of gaps) lines.push(['inconclusive', text]);
    if (normal) lines.push(['pass', normal]);
    if (!results.some(({ kind }) => kind === 'blocking' || kind === 'slow'))
      lines.push(['inconclusive', collectorMessages(locale)('notExamined')]);
    return lines;
  };
  const chinese = linesIn('zh-CN');
  return linesIn('en').map(([result, en], i) => ({
    source: 'collector',
    id: id ?? site,
    kind: 'function',
    result,
    summary: { en, 'zh-CN': chinese[i]?.[1] ?? en },
  }));
};
