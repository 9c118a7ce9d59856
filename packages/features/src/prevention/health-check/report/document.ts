import { layoutMessages } from '@perennial/messages/platform/report-layout';
import type { Locale } from '@perennial/messages/translate';
import type { Answer, Cell, Letterhead, PrintedDocument, Section } from '@perennial/report-layout/page/model';
import { caveat, failure, linesOr, summaryOf, tableOr } from '@perennial/report-layout/page/sections';
import { type SignedItem, signaturesSection } from '@perennial/report-layout/page/signatures';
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

const summary = ({ results, actions, checklist }: HealthCheck, lang: Locale): Answer[] => {
  const [t, l] = [healthCheckMessages(lang), layoutMessages(lang)];
  const { passed, failed, inconclusive } = countOutcomes(results);
  const findings = results.flatMap(({ site, name, items }) =>
    items.filter(({ outcome }) => outcome === 'failed').map((item) => ({ site, name, item })),
  );
  const unplanned = findings.filter(
    ({ site, item }) => !actions.some((one) => one.site === site && one.item === item.id),
  );
  return summaryOf(lang, {
    delivered: [t('summary.checked', { sites: results.length, passed, all: passed + failed + inconclusive })],
    problems: [
      inconclusive > 0 && caveat(t('summary.inconclusive', { count: inconclusive })),
      ...findings.map(({ name, item }) =>
        failure(l('labelled', { label: name, text: itemName(item, lang) })),
      ),
      passed > 0 && failed + inconclusive === 0 && t('noFindings'),
    ],
    owed: [layoutMessages(lang)('chargesOnStatement')],
    next: linesOr(l('nothingNext'), [
      unplanned.length > 0 && caveat(t('summary.unplanned', { count: unplanned.length })),
      ...actions.map(({ kind, no, item }) =>
        l('labelled', {
          label: `${t(`action.${kind}`)} ${no}`,
          text: itemName(checklist.find(({ id }) => id === item) ?? { id: item }, lang),
        }),
      ),
    ]),
  });
};

export const healthCheckDocument = (
  check: HealthCheck,
  hash: string,
  lang: Locale,
  { nameOf }: Letterhead,
): PrintedDocument => {
  const { no, state, results, actions, signature, timeZone } = check;
  const [t, { at, zone }] = [healthCheckMessages(lang), formatter(lang, timeZone)];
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
      appendix: true,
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
  const valid = state === 'sent' && signature ? [signature] : [];
  const approvals = valid.map(
    ({ name, role = 'engineer', at, preset }): SignedItem => ({
      title: t('title'),
      no: check.approval,
      preset,
      signatures: [{ by: { name }, role, at }],
    }),
  );
  const signed = valid.map(({ id }): [string, Cell] => [t('signatureId'), { text: id, code: true }]);
  return {
    lang,
    kind: t('title'),
    no,
    title: check.customerName,
    status: { text: t(`state.${state}`), tone: tones[state] },
    facts: [
      [t('contract'), nameOf('contract', check.contract)],
      [t('period'), { text: `${at(check.from)} – ${at(check.openedAt)}`, note: zone }],
    ],
    figures: [
      { value: String(results.length), label: t('sites') },
      ...outcomes.map((outcome) => ({ value: String(counts[outcome]), label: t(`outcome.${outcome}`) })),
    ],
    summary: summary(check, lang),
    sections: [
      findings,
      ...(actions.length > 0 ? [followUp] : []),
      signaturesSection(approvals, { lang, at }),
      ...sites,
    ],
    proof: {
      title: t('proof'),
      lead: t('proofLead'),
      hash,
      facts: [...signed, [t('hash'), { text: hash, code: true }]],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};
