/** Evidence from quarterly reports and the version plan. */

import { periodDates, periodRange } from '@perennial/domain/contracts/attainment/period';
import { periodOn } from '@perennial/domain/contracts/contract/periods';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { instantOn } from '@perennial/domain/time/dates';
import { inBoth } from '@perennial/messages/customers/contract-year';
import { endOf } from '@perennial/store/contracts/contract/effective';
import type { EvidenceSource } from './source.ts';

export const quarterlyReportEvidence: EvidenceSource = async ({ store, scope, contract }) =>
  (await store.yearReads.sentReports(scope, contract.id)).map(
    ({ period, at, isSigned }): Evidence => ({
      id: `quarterly-report/${period}`,
      service: 'improvement',
      basis: isSigned ? 'signed' : 'recorded',
      at,
      kind:
        /Q\d$/.test(period) || periodOn(contract, 'quarter', periodDates(period).from).name === period
          ? 'quarterly-report'
          : undefined,
      about: Math.min(periodRange(period, contract.timeZone).to, endOf(contract)) - 1,
      title: inBoth((t) => t('evidence.report', { period })),
      link: `/reports?contract=${contract.id}&period=${period}`,
    }),
  );

/** An entry of the plan counts for the year of its planned date, from when it was entered. */
export const versionPlanEvidence: EvidenceSource = async ({ store, scope, contract }) =>
  (await store.yearReads.versionPlans(scope)).map(
    ({ id, product, version, on, at }): Evidence => ({
      id: `version-plan/${id}`,
      service: 'maintenance',
      kind: 'version-plan',
      basis: 'recorded',
      at,
      about: instantOn(contract.timeZone, on),
      title: inBoth((t) => t('evidence.versionPlan', { product, version, date: on })),
      link: '/upgrades?tab=versions',
    }),
  );
