/** The amendments of a contract that lie ahead. */
import { Alert } from '@mantine/core';
import type { ContractDetail } from '@perennial/client/client';
import { setupMessages } from '@perennial/messages/platform/setup';
import { useMessages } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { ContractDiff } from './edit/diff.tsx';

export const Coming = ({
  contract: { coming = [], annualFee, credits, feeAdjustment },
}: {
  contract: ContractDetail;
}) => {
  const [s, instant] = [useMessages(setupMessages), useInstant()];
  return coming.map(({ version, effectiveFrom, changes }) => (
    <Alert key={version} color="gray" role="note" title={s('terms.coming', { time: instant(effectiveFrom) })}>
      <ContractDiff
        diff={changes}
        currency={annualFee?.currency ?? 'CNY'}
        creditClauses={credits?.clauses ?? []}
        feeTerms={feeAdjustment?.terms ?? []}
      />
    </Alert>
  ));
};
