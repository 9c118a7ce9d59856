import { summarize } from '@perennial/domain/platform/approval/summary';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { collectorLimits } from '@perennial/domain/prevention/collector/rules';
import { checksIn } from '@perennial/domain/prevention/probe/check-set';
import { type CheckSetContent, methodOf, sourceOf } from '@perennial/domain/prevention/probe/rules';
import { checkSummaryMessages } from '@perennial/messages/prevention/check-summary';
import { isVendorScript, purposeOf } from './check-purpose.ts';

const differenceOf = (
  signed: CheckSetContent,
  content: CheckSetContent,
): Record<'added' | 'changed' | 'removed', number> => {
  const checks = checksIn(content);
  const before = new Map(checksIn(signed).map((one) => [one.id, canonicalText(one)]));
  const kept = checks.filter(({ id }) => before.has(id));
  return {
    added: checks.length - kept.length,
    changed: kept.filter((one) => before.get(one.id) !== canonicalText(one)).length,
    removed: before.size - kept.length,
  };
};

const addressesOf = (content: CheckSetContent): string =>
  canonicalText({ ...content, checks: [], collectors: [] });

/** `site` is a name, and `signed` the set in force. */
export const checkSetSummary = (
  { no, site }: { no: string; site: string },
  content: CheckSetContent,
  signed: CheckSetContent | undefined,
): Summary => {
  const checks = checksIn(content)
    .map((check) => ({ ...check, how: check.probe.how, source: sourceOf(check.probe) }))
    .toSorted((a, b) => Number(isVendorScript(b)) - Number(isVendorScript(a)));
  const some = {
    scheduled: checks.filter(({ everyMs }) => everyMs !== undefined),
    scripts: checks.filter(({ probe }) => 'script' in probe),
    ownScripts: checks.filter(isVendorScript),
    writes: checks.filter(
      ({ probe }) => probe.how === 'http' && !/^(GET|HEAD|OPTIONS)$/.test(methodOf(probe)),
    ),
  };
  return summarize(checkSummaryMessages, (t, common, locale) => {
    const counted = (code: keyof typeof some): string | false =>
      some[code].length > 0 && t(code, { count: some[code].length });
    const byPurpose = Map.groupBy(checks, (check) => purposeOf(check, locale));
    return {
      title: t('title', { no, site }),
      request: t('request', { site, count: checks.length }),
      changes: [
        signed && t('difference', differenceOf(signed, content)),
        signed && addressesOf(signed) !== addressesOf(content) && t('addresses'),
        ...[...byPurpose].map(([purpose, { length: count }]) =>
          count > 1 ? t('times', { purpose, count }) : purpose,
        ),
      ],
      money: [common('noMoney')],
      time: [t('time'), counted('scheduled')],
      risk: [
        content.collectors?.some(({ probe }) => probe.kind === 'log') &&
          t('logs', { days: collectorLimits.outputDays }),
        counted('scripts'),
        counted('writes'),
        t('results'),
      ],
      unchecked: [counted('ownScripts'), t('load')],
      refusal: [t('refusal', { earlier: signed ? 'yes' : 'no' })],
    };
  });
};
