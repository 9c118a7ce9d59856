import { label } from '@perennial/messages/labels';
import { presetFacts } from '@perennial/messages/signers';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, PrintedDocument, Section } from '@perennial/report-layout/page/model';
import { tableOr } from '@perennial/report-layout/quarterly-report/blocks';
import { formatter } from '@perennial/report-layout/quarterly-report/format';
import { healthCheckMessages, itemName, resultText } from '../messages.ts';
import { countOutcomes, type HealthCheck, type ItemResult, outcomes } from '../rules.ts';

const tones = {
  passed: 'good',
  failed: 'bad',
  inconclusive: 'open',
  sent: 'good',
  rejected: 'bad',
  running: 'open',
  awaitingSignature: 'open',
} as const;

export const healthCheckDocument = (check: HealthCheck, hash: string, lang: Locale): PrintedDocument => {
  const { no, state, results, actions, signature, timeZone } = check;
  const [t, { at }] = [healthCheckMessages(lang), formatter(lang, timeZone)];
  const observed = (item: ItemResult): Cell => ({
    text: resultText(item, lang),
    ...(item.evidence.length > 0 && { note: item.evidence.join('; ') }),
  });
  const columns = (...titles: string[]) => titles.map((title, i) => ({ title, ...(i < 2 && { share: 22 }) }));
  const findings: Section = {
    title: t('findings'),
    lead: t('inconclusiveLead'),
    blocks: [
      tableOr(t('noFindings'), {
        columns: columns(t('site'), t('item'), t('observed')),
        rows: results.flatMap(({ name, items }) =>
          items
            .filter(({ outcome }) => outcome === 'failed')
            .map((item) => [name, itemName(item, lang), resultText(item, lang)]),
        ),
      }),
    ],
  };
  const sites = results.map(
    ({ name, checkedAt, items }): Section => ({
      title: name,
      lead: t('checkedAt', { time: at(checkedAt) }),
      blocks: [
        {
          kind: 'table',
          columns: columns(t('item'), t('outcome'), t('observed')),
          rows: items.map((item) => [
            itemName(item, lang),
            { text: t(`outcome.${item.outcome}`), tone: tones[item.outcome] },
            observed(item),
          ]),
        },
      ],
    }),
  );
  const followUp: Section = {
    title: t('actions'),
    lead: t('actionsLead'),
    blocks: [
      {
        kind: 'table',
        columns: columns(t('site'), t('item'), t('actions')),
        rows: actions.map(({ site, item, kind, no, tuning }) => [
          results.find((one) => one.site === site)?.name ?? site,
          itemName(check.checklist.find(({ id }) => id === item) ?? { id: item }, lang),
          {
            text: `${t(`action.${kind}`)} ${no}`,
            ...(tuning && { note: t('tuning', { before: tuning.beforeMs, after: tuning.afterMs ?? '–' }) }),
          },
        ]),
      },
    ],
  };
  const counts = countOutcomes(results);
  const signed: PrintedDocument['facts'] =
    state === 'sent' && signature
      ? [
          [
            label(lang, 'role', signature.role ?? 'engineer'),
            { text: signature.name, note: at(signature.at) },
          ],
          ...presetFacts(lang, signature.preset),
          [t('signatureId'), { text: signature.id, code: true }],
        ]
      : [[t('engineer'), t(`state.${state}`)]];
  return {
    lang,
    kind: t('title'),
    no,
    title: check.customerName,
    status: { text: t(`state.${state}`), tone: tones[state] },
    facts: [
      [t('contract'), check.contract],
      [t('period'), { text: `${at(check.from)} – ${at(check.openedAt)}`, note: timeZone }],
    ],
    figures: [
      { value: String(results.length), label: t('sites') },
      ...outcomes.map((outcome) => ({ value: String(counts[outcome]), label: t(`outcome.${outcome}`) })),
    ],
    sections: [findings, ...sites, ...(actions.length > 0 ? [followUp] : [])],
    proof: {
      title: t('proof'),
      lead: t('proofLead'),
      hash,
      facts: [...signed, [t('hash'), { text: hash, code: true }]],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};
