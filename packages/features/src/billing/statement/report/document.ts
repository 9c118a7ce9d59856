import type { Locale } from '@perennial/messages/translate';
import type {
  Answer,
  Block,
  Cell,
  Column,
  Letterhead,
  PrintedDocument,
} from '@perennial/report-layout/page/model';
import { caveat } from '@perennial/report-layout/page/sections';
import { signaturesSection } from '@perennial/report-layout/page/signatures';
import { formatter } from '@perennial/report-layout/quarterly-report/format';
import { accountMessages } from '../messages.ts';
import { type LoadedStatement, lineKinds } from '../model.ts';
import { accountHeadings, accountNotes, accountRows, lastDueOn, payeeLines } from './lines.ts';

const tones = {
  draft: 'open',
  pending: 'open',
  returned: 'bad',
  withdrawn: 'bad',
  confirmed: 'good',
} as const;

const summary = (loaded: LoadedStatement, lang: Locale): Answer[] => {
  const { statement, state, payee, paidSince, replacedBy } = loaded;
  const { closing, through, period, currency, timeZone, lines, unknownBefore } = statement;
  const a = accountMessages(lang);
  const owes = statement.isAdvance ? 'billed' : 'due';
  const standing = closing > 0 ? owes : 'overpaid';
  const balance = {
    date: standing === 'billed' ? lastDueOn(statement) : through,
    amount: formatter(lang, timeZone).money(Math.abs(closing), currency),
  };
  const disputed = lines.filter((line) => line.state === 'disputed').length;
  const nothingOwed =
    through < period.from ? a('summary.notBegun', { date: period.from }) : a('summary.settled', balance);
  const owed = [
    ...(unknownBefore ? [] : [closing === 0 ? nothingOwed : a(`summary.${standing}`, balance)]),
    ...(disputed > 0 ? [caveat(a('summary.disputed', { count: disputed }))] : []),
    ...accountNotes({ ...statement, paidSince }, lang),
    replacedBy ? a('replacedBy', { no: replacedBy }) : a(`next.${state}`),
  ];
  return [
    { title: a('result'), lines: owed },
    ...(payee ? [{ title: a('payTo'), lines: payeeLines(payee, lang) }] : []),
  ];
};

export const statementDocument = (
  loaded: LoadedStatement,
  lang: Locale,
  { issuer, nameOf }: Letterhead,
): PrintedDocument => {
  const { statement, hash, no, state, signer } = loaded;
  const { contract, customerName, currency, timeZone, period, through, totals } = statement;
  const [a, fmt] = [accountMessages(lang), formatter(lang, timeZone)];
  const { t, money } = fmt;
  const amountOf = (amount: number | undefined): string =>
    amount === undefined ? '' : money(amount, currency);
  const rows = accountRows({ ...statement, works: loaded.works }, lang).map(
    ({ date, item, about = '', link, amount, balance }): Cell[] => [
      date,
      item,
      link ? { text: fmt.period(nameOf('contract', about)), link } : '',
      amountOf(amount),
      amountOf(balance),
    ],
  );
  const columns = accountHeadings(lang).map(
    (title, i): Column => ({
      title,
      ...(i === 0 && { share: 13 }),
      ...(i > 2 && { align: 'end', share: 17 }),
      ...(i === 3 && { primary: true }),
    }),
  );
  const signatures = signer
    ? [
        signaturesSection(
          [
            {
              title: a('title'),
              // The approval's summary would only repeat this page.
              no: undefined,
              signatures: [
                {
                  by: signer,
                  role: 'customer-owner',
                  at: signer.at,
                  meaning: 'approved',
                  authentication: signer.authentication,
                },
              ],
            },
          ],
          fmt,
        ),
      ]
    : [];
  const parties: [string, string][] = [
    [a('payee'), statement.vendorName ?? issuer.name ?? ''],
    [a('payer'), customerName],
  ];
  const seals: Block = {
    kind: 'seals',
    parties: parties.map(([party, name]) => ({ role: a('sealOf', { party }), name })),
    lines: [a('sealName'), a('sealDate')],
  };
  return {
    lang,
    kind: a('title'),
    no: no ?? period.name,
    isUnnumbered: no === undefined,
    title: customerName,
    compact: true,
    status: {
      text: a(`state.${loaded.objection ? 'disputed' : state}`),
      tone: tones[state],
      ...(through < period.to && {
        note: a(statement.isAdvance ? 'inAdvance' : 'through', { date: through }),
      }),
    },
    facts: [
      ...parties,
      [t('contract'), nameOf('contract', contract)],
      [t('period'), fmt.l('period.range', period)],
    ],
    figures: [
      ...(statement.isOpeningUnknown ? [] : [{ value: amountOf(statement.opening), label: a('opening') }]),
      { value: statement.unknownBefore ? a('unknown') : amountOf(statement.closing), label: a('closing') },
    ],
    summary: summary(loaded, lang),
    sections: [
      {
        title: a('entries'),
        lead: a('lead'),
        blocks: [
          { kind: 'table', columns, rows: rows.slice(0, -1), total: rows.at(-1) ?? [] },
          {
            kind: 'facts',
            facts: lineKinds
              .filter((kind) => totals[kind])
              .map((kind) => [a(`kind.${kind}`), amountOf(totals[kind])]),
          },
        ],
      },
      ...signatures,
      ...(statement.unknownBefore ? [] : [{ title: a('seals'), together: true as const, blocks: [seals] }]),
    ],
    proof: {
      title: t('proof'),
      lead: a('proofLead'),
      hash,
      facts: [[t('hash'), { text: hash, code: true }]],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};
