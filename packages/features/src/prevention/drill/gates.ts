import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { fact } from '@perennial/feature-kit/gate/facts';
import { formatDuration } from '@perennial/messages/format/duration';
import type { Describe, GatesOf } from '../../gate.ts';
import { recoveryTexts } from '../protection/messages.ts';
import { sendSignedReport } from './actions/send-report.ts';
import type { meta } from './meta.ts';
import { manualResult } from './rules/manual.ts';

const describeDrill: Describe = async (store, scope, { subject }) => {
  const drill = await store.drills.get(scope, subject.id);
  if (!drill) return undefined;
  const { plan, targets, state } = drill;
  const result = plan.manual ? manualResult(plan.manual, targets) : drill.result;
  return (d, locale) => {
    const t = recoveryTexts(locale);
    const figure = (name: 'rpo' | 'rto') => {
      const [ms, target] = [result?.[`${name}Ms`], formatDuration(targets[name].ms, locale)];
      const measured =
        ms === undefined ? result && t('notMeasured') : formatDuration(Math.ceil(ms / 1_000) * 1_000, locale);
      return fact(t(name), measured, t(`target.${targets[name].source}`, { target }));
    };
    return [
      ...fact(d('basis.sites'), drill.siteName),
      ...fact(
        t('state'),
        t(`state.${state}`),
        ...(result?.findings ?? []).map((finding) => t(`finding.${finding}`)),
      ),
      ...(plan.manual
        ? [
            ...fact(t('manual.evidence'), plan.manual.evidence, t('manual.notice')),
            ...fact(t('drill.ended'), isoIn(plan.timeZone)(plan.manual.endedAt)),
          ]
        : fact(t('field.scratch'), plan.scratch)),
      ...fact(t('backup'), result?.backup),
      ...figure('rpo'),
      ...figure('rto'),
      ...fact(t('field.checks'), ...(plan.manual ? [] : plan.checks).map(({ name }) => name)),
    ];
  };
};

export const gates: GatesOf<typeof meta> = {
  drill: {
    facts: { permission: 'recovery.read', describe: describeDrill },
    afterSignature: sendSignedReport,
  },
};
