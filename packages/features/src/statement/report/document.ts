import type { Locale } from '@perennial/messages/translate';
import type { Cell, Column, PrintedDocument } from '@perennial/report-layout/page/model';
import { formatter } from '@perennial/report-layout/quarterly-report/format';
import { accountMessages } from '../messages.ts';
import { type LoadedStatement, lineKinds } from '../model.ts';
import { accountHeadings, accountRows } from './lines.ts';

const tones = { draft: 'open', pending: 'open', returned: 'bad', confirmed: 'good' } as const;

export const statementDocument = (
  { statement, hash, no, state, signer }: LoadedStatement,
  lang: Locale,
): PrintedDocument => {
  const { contract, customerName, currency, timeZone, period, through, totals } = statement;
  const [a, { t, at, money }] = [accountMessages(lang), formatter(lang, timeZone)];
  const amountOf = (amount: number | undefined): string =>
    amount === undefined ? '' : money(amount, currency);
  const rows = accountRows(statement, lang).map(
    ({ date, item, about = '', link, amount, balance }): Cell[] => [
      date,
      item,
      link ? { text: about, link } : '',
      amountOf(amount),
      amountOf(balance),
    ],
  );
  const columns = accountHeadings(lang).map(
    (title, i): Column => ({
      title,
      ...(i === 0 && { share: 13 }),
      ...(i > 2 && { align: 'end', share: 20 }),
    }),
  );
  const signed: PrintedDocument['facts'] = signer
    ? [[a('state.confirmed'), { text: signer.name, note: at(signer.at) }]]
    : [];
  return {
    lang,
    kind: a('title'),
    no: no ?? period.name,
    title: customerName,
    status: {
      text: a(`state.${state}`),
      tone: tones[state],
      ...(through < period.to && { note: a('through', { date: through }) }),
    },
    facts: [
      [t('contract'), contract],
      [t('period'), { text: `${period.from} – ${period.to}`, note: timeZone }],
    ],
    figures: (['opening', 'closing'] as const).map((name) => ({
      value: amountOf(statement[name]),
      label: a(name),
    })),
    sections: [
      {
        title: a('entries'),
        lead: a('lead'),
        blocks: [
          { kind: 'table', columns, rows: rows.slice(0, -1), total: rows.at(-1) ?? [] },
          {
            kind: 'facts',
            facts: lineKinds
              .filter((kind) => totals[kind] !== 0)
              .map((kind) => [a(`kind.${kind}`), amountOf(totals[kind])]),
          },
        ],
      },
    ],
    proof: {
      title: t('proof'),
      lead: a('proofLead'),
      hash,
      facts: [[t('hash'), { text: hash, code: true }], ...signed],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};
