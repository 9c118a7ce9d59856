import { may } from '@perennial/domain/platform/access/policy';
import { fact } from '@perennial/feature-kit/gate/facts';
import { explain } from '@perennial/messages/delivery/explain';
import { localName } from '@perennial/messages/format/name';
import { label } from '@perennial/messages/labels';
import { registeredName } from '@perennial/store/customers/register/name';
import type { Describe } from '../../../../gate.ts';

export const describeChange: Describe = async (store, scope, { subject }) => {
  const change = await store.changes.get(scope, subject.id);
  if (!change) return undefined;
  const { no, kind, risk, reason, impact, rollbackPlan, evidence, items, repeatable } = change;
  const sites = await Promise.all(change.sites.map((id) => registeredName(store, scope, 'sites', id)));
  const modules = await Promise.all(
    change.modules.map(
      async (id) => (await store.registers.get(scope, 'modules', id)) ?? { name: id, nameZh: id },
    ),
  );
  const noEvidence = kind === 'upgrade' ? 'change.evidenceOfUpgrade' : 'change.noEvidence';
  const inWords: typeof explain = (d, text) => (kind === 'upgrade' ? explain(d, text) : text);
  return (d, locale) => [
    ...fact(d('change.risk'), label(locale, 'riskClass', risk)),
    ...fact(d('change.kind'), label(locale, 'changeKind', kind)),
    ...fact(d('basis.sites'), sites.join(', ')),
    ...fact(d('basis.modules'), modules.map((one) => localName(one, locale)).join(', ')),
    ...fact(d('change.items'), items.join(', ')),
    ...fact(d('basis.reason'), reason),
    ...fact(d('change.impact'), impact),
    ...fact(d('change.rollbackPlan'), inWords(d, rollbackPlan)),
    ...fact(d('change.evidence'), evidence.length === 0 && d(noEvidence)),
    ...evidence.map(({ what, result, attachments }) => ({
      label: d('change.evidence'),
      lines: [inWords(d, what), inWords(d, result)],
      files: (may(scope, 'attachment.read') ? attachments : []).map((sha256, i) => ({
        name: d('change.file', { n: i + 1 }),
        path: `/v1/changes/${no}/attachments/${sha256}`,
      })),
    })),
    ...fact(d('basis.note'), repeatable && d('change.repeatableNote')),
  ];
};
