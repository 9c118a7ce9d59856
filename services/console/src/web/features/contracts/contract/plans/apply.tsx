/** Shows what a plan's current terms would change in its contracts, and amends the chosen ones. */

import { Alert, Stack, Text } from '@mantine/core';
import type { PlanAmendment } from '@perennial/client/client';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api, postForm } from '../../../../api/client.ts';
import { useNameOf } from '../../../../api/directory.ts';
import { isReasonOptional } from '../../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { linesOf } from '../../../../parts/form/fields.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { ContractDiff } from '../edit/diff.tsx';

/** Contracts with the same changes are shown together. */
const Amendments = ({ items }: { items: PlanAmendment[] }) => {
  const [o, nameOf] = [useMessages(onboardingMessages), useNameOf()];
  const amendmentKey = ({ outcome, diff, own, errors }: PlanAmendment) =>
    JSON.stringify([outcome, diff, own, errors]);
  return [...new Map(items.map((one) => [amendmentKey(one), one]))].map(
    ([key, { outcome, diff, own, errors }]) => (
      <Stack key={key} gap={4}>
        <Text fw={600}>{o(`outcome.${outcome}`)}</Text>
        <Text size="sm">
          {items
            .filter((one) => amendmentKey(one) === key)
            .map(({ customer }) => nameOf('customers', customer))
            .join(' · ')}
        </Text>
        {own.length > 0 ? (
          <Text size="sm" c="dimmed">
            {o('plan.own', { count: own.length })}
          </Text>
        ) : null}
        {errors?.map(({ path, message }) => (
          <Alert key={path} color="red">
            {message}
          </Alert>
        ))}
        {diff.length > 0 ? <ContractDiff diff={diff} currency="CNY" feeTerms={[]} /> : null}
      </Stack>
    ),
  );
};

export const ApplyPlan = ({ plan }: { plan: string }) => {
  const [t, o, nameOf, client] = [useT(), useMessages(onboardingMessages), useNameOf(), useQueryClient()];
  const [applied, setApplied] = useState<PlanAmendment[]>();
  const { data, error } = useQuery({
    queryKey: ['plan-amendments', plan],
    queryFn: () => api.post('/v1/service-plans/apply', { body: { plan, dryRun: true } }),
    staleTime: 'static',
    gcTime: 0,
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const ids = data.items
    .filter(({ outcome }) => outcome === 'amended' || outcome === 'needsSignature')
    .map(({ contract }) => contract);
  return (
    <Stack>
      <Alert role="status">
        {o(applied ? 'plan.applied' : ids.length > 0 ? 'plan.applyHint' : 'plan.current')}
      </Alert>
      <Amendments items={applied ?? data.items} />
      {applied || ids.length === 0 ? null : (
        <FieldsForm
          draftName={plan}
          form={{
            fields: [
              {
                kind: 'many',
                name: 'contracts',
                label: t('page.contracts'),
                choices: choicesOf(ids, (id) => nameOf('contracts', id) ?? id),
                initially: ids.join('\n'),
              },
              { kind: 'line', name: 'reason', label: t('common.reason'), optional: isReasonOptional },
            ],
            bodyOf: ({ contracts, reason }) => ({ plan, contracts: linesOf(contracts), reason }),
          }}
          button={o('plan.apply')}
          send={(body) => postForm('/v1/service-plans/apply', { body })}
          onDone={({ items }) => {
            setApplied(items);
            void client.invalidateQueries();
          }}
        />
      )}
    </Stack>
  );
};
