/** A year's totals, and the records from which the verifier recomputes them. */

import { attainmentOf } from '@perennial/domain/contracts/attainment/attainment';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import type { Unmeasured } from '@perennial/domain/contracts/opening/rules';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { creditsIn } from '@perennial/store/contracts/credit/in-period';
import { draftStatement } from '../../../billing/statement/queries/read.ts';
import { statementDocument } from '../../../billing/statement/report/document.ts';
import { contractAvailability, sitesOf } from '../../../prevention/monitor/queries/availability.ts';
import { without } from '../../../prevention/monitor/rules/intervals.ts';
import { yearBundleMessages } from '../messages.ts';
import type { ExportedYear, Item } from './item.ts';
import { creditsPage, deliveredPage, targetsPage, ticketsPage } from './pages/lists.ts';
import { withPage } from './pages/page.ts';

export type Totals = {
  attainment: ReturnType<typeof attainmentOf>;
  /** Set if the records do not cover the year. */
  unmeasured: Unmeasured | undefined;
  availability: { percent: number | null; coverage: Coverage };
  currency: string;
  credits: number;
  balance: number;
};

/** By site, the time in which it belonged to another of the customer's contracts, or to none. */
const notCovered = async ({
  store,
  scope,
  contract,
  period: { from, to },
}: ExportedYear): Promise<Record<string, Span[]>> => {
  const cover = await store.contracts.siteCover(scope, contract);
  const sites = await sitesOf(store, scope, contract.customer);
  return Object.fromEntries(sites.map(({ id }) => [id, without([{ from, to }], cover.spansOf(id))]));
};

/** `streams`: those of the records in the audit log. */
export const yearRecords = async (
  of: ExportedYear,
): Promise<{ items: Item[]; totals: Totals; streams: string[] }> => {
  const { store, scope, contract, year, period, until, now, lang } = of;
  const t = yearBundleMessages(lang);
  const found = (await store.annualReports.targets(scope, year.id, now)) ?? { tickets: [], targets: [] };
  const { tickets, targets } = found;
  const {
    percent = null,
    coverage,
    sites,
    over,
  } = await contractAvailability(store, scope, contract, period, until);
  const [account, credits] = await Promise.all([
    draftStatement(
      store,
      scope,
      (await store.contracts.get(scope, contract.id)) ?? contract,
      { period: period.name, restated: true },
      now,
    ),
    creditsIn(store.credits, scope, contract, period),
  ]);
  const item = (
    name: 'tickets' | 'targets' | 'availability' | 'credits' | 'delivered',
    value: unknown,
  ): Item => ({
    folder: 'records',
    name,
    title: t(name),
    text: JSON.stringify(value),
  });
  const { currency, totals, closing } = account.statement;
  return {
    items: [
      withPage(of, item('tickets', tickets), (fmt) => ticketsPage(found, fmt)),
      withPage(of, item('targets', targets), (fmt) => targetsPage(found, fmt)),
      item('availability', {
        over,
        notCovered: await notCovered(of),
        sites: sites.map(({ site, intervals }) => ({ site: site.id, intervals })),
      }),
      withPage(
        of,
        item(
          'credits',
          credits.map(({ id, currency: own, credit: { state, amount, minimum, guarantee, evidence } }) => ({
            id,
            currency: own,
            state,
            amount,
            minimum,
            guarantee,
            evidence,
          })),
        ),
        (fmt) => creditsPage(credits, fmt),
      ),
      withPage(of, item('delivered', of.evidence), (fmt) => deliveredPage(of.evidence, fmt)),
      {
        folder: 'records',
        name: 'account',
        title: t('account'),
        text: account.text,
        document: statementDocument(account, lang, of.letterhead),
      },
    ],
    streams: [
      ...tickets.map(({ no }) => `ticket/${no}`),
      ...credits.map(({ id }) => `credit/${id}`),
      ...sites.map(({ site }) => `outage/${site.id}`),
      `ledger/${contract.customer}`,
    ],
    totals: {
      attainment: attainmentOf(targets),
      unmeasured: await store.openings.unmeasured(scope, contract, { from: period.from, to: until }),
      availability: { percent, coverage },
      currency,
      credits: Math.abs(totals.credit ?? 0),
      balance: closing,
    },
  };
};
