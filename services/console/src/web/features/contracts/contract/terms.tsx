/** A contract's sites, payment terms, credit clauses and caps. */
import { Table, Title } from '@mantine/core';
import { creditText, paymentFacts, triggerText } from '@perennial/compose/contract-terms';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { useMoney } from '../../../parts/money.ts';
import type { Contract } from './queries.ts';

export const Terms = ({ contract }: { contract: Contract }) => {
  const t = useT();
  const c = useMessages(contractTermsMessages);
  const locale = useLocale();
  const nameOf = useNameOf();
  const money = useMoney();
  const { sites, credits, annualFee } = contract;
  const currency = annualFee?.currency ?? 'CNY';
  const rows = paymentFacts(contract, locale);
  if (sites) rows.unshift([c('sites'), sites.map((id) => nameOf('sites', id)).join(', ')]);
  for (const clause of credits?.clauses ?? []) {
    const trigger = triggerText(clause.on, locale, (id) => nameOf('modules', id));
    rows.push([[t('contract.credits'), trigger].join(' · '), creditText(clause, { currency, locale })]);
  }
  for (const per of ['month', 'year'] as const) {
    const [sum, percent] = [credits?.caps[per], credits?.caps[`${per}Percent`]];
    if (sum) rows.push([c('credit.cap', { per }), money(sum, currency)]);
    if (percent) rows.push([c('credit.cap', { per }), c('diff.share', { percent: `${percent}`, per })]);
  }
  if (contract.signaturesOnly) rows.push([c('signaturesOnly'), '✓']);
  if (rows.length === 0) return null;
  return (
    <>
      <Title order={2} size="h5">
        {c('commercial')}
      </Title>
      <Table fz="sm" verticalSpacing={4} layout="fixed" data={{ body: rows }} />
    </>
  );
};
