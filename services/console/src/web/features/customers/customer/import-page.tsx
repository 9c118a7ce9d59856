/** Moving in: the customers, then their earlier tickets, then their notifications. */
import { Stack, Text } from '@mantine/core';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { api } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { FileImport, WorkbookImport } from '../register/index.ts';
import { HeldCustomers } from './held.tsx';

export const CustomerImportPage = () => {
  const [t, o] = [useT(), useMessages(onboardingMessages)];
  return (
    <Stack>
      <BackLink to="/customers">{t('page.customers')}</BackLink>
      <PageTitle title={o('title')} />
      <Section title={o('customers')}>
        <Text size="sm" c="dimmed">
          {o('customersHint')}
        </Text>
        <WorkbookImport />
      </Section>
      <Section title={o('tickets')}>
        <Text size="sm" c="dimmed">
          {o('ticketsHint')}
        </Text>
        <FileImport
          send={({ file, options }, dryRun) =>
            api.post('/v1/ticket-sheets/import', {
              query: { ...options, dryRun: `${dryRun}` },
              body: file,
              headers: { 'Content-Type': 'text/csv' },
            })
          }
          render={({ closed, open, existing, warnings }) => (
            <>
              <Text fw={500}>{o('ticketCounts', { closed, open, existing })}</Text>
              {warnings.map(({ message }) => (
                <Text key={message} size="sm">
                  {message}
                </Text>
              ))}
            </>
          )}
        />
      </Section>
      <HeldCustomers />
    </Stack>
  );
};
