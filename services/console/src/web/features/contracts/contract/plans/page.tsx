import { Button, Stack, Text } from '@mantine/core';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { localName } from '@perennial/messages/format/name';
import { todayIn } from '@perennial/messages/format/time';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useMessages } from '../../../../i18n/hooks.ts';
import { BackLink } from '../../../../parts/back-link.tsx';
import { Dialog } from '../../../../parts/dialog.tsx';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { Section } from '../../../../parts/section.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { plansQuery, useRegisterContext } from '../../../customers/register/index.ts';
import type { Contract } from '../queries.ts';
import { Stages } from '../sla-targets.tsx';
import { ApplyPlan } from './apply.tsx';
import { EditPlan } from './edit.tsx';

export const ServicePlansPage = () => {
  const { t, locale, timeZone } = useRegisterContext();
  const o = useMessages(onboardingMessages);
  const [applying, setApplying] = useState<string>();
  const { data, error } = useQuery(plansQuery);
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const [standard] = data.items;
  return (
    <Stack maw={940}>
      <BackLink to="/contracts">{t('page.contracts')}</BackLink>
      <PageTitle title={o('plans')} actions={standard && <EditPlan plan={standard} others={data.items} />} />
      <Text size="sm" c="dimmed" mt={-8}>
        {o('plansHint')}
      </Text>
      {data.items.map((plan) => (
        <Section
          key={plan.id}
          isName
          title={localName(plan, locale)}
          actions={
            <>
              <EditPlan plan={plan} />
              <Button
                size="xs"
                variant="default"
                disabled={plan.contracts.length === 0}
                onClick={() => setApplying(plan.id)}
              >
                {o('plan.apply')}
              </Button>
            </>
          }
        >
          <Text size="sm">{o('plan.contracts', { count: plan.contracts.length })}</Text>
          <Stages contract={plan.file as Contract} today={todayIn(timeZone)} />
        </Section>
      ))}
      <Dialog
        opened={applying !== undefined}
        onClose={() => setApplying(undefined)}
        title={o('plan.apply')}
        size="xl"
      >
        {applying ? <ApplyPlan plan={applying} /> : null}
      </Dialog>
    </Stack>
  );
};
