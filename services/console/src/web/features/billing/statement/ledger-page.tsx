import { Stack } from '@mantine/core';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Note } from '../../../parts/note.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { ContractBalance, CustomerBalance, useAccount } from './balances.tsx';
import { Entries } from './entries.tsx';
import { Payments } from './payments.tsx';

const route = getRouteApi('/ledgers/$id');

export const LedgerPage = () => {
  const [{ id }, a, nameOf] = [route.useParams(), useMessages(accountMessages), useNameOf()];
  const contracts = new Set(useAccount(id).data?.contracts.map(({ contract }) => contract));
  const { data, error } = useQuery({
    queryKey: ['customers', 'ledger', id],
    queryFn: ({ signal }) => api.get('/v1/customers/{id}/ledger', { params: { id }, signal }),
    staleTime: 0,
  });
  return (
    <Stack maw={1100}>
      <PageTitle title={`${a('ledger')} · ${nameOf('customers', id)}`} />
      <Section title={a('balance')}>
        {[...contracts].map((contract) => (
          <ContractBalance
            key={contract}
            customer={id}
            id={contract}
            label={nameOf('contracts', contract) ?? contract}
          />
        ))}
        <CustomerBalance id={id} />
      </Section>
      <Payments customer={id} />
      <Section title={a('entries')}>
        <Note>{a('ledgerLead')}</Note>
        <Entries entries={data?.items} error={error} />
      </Section>
    </Stack>
  );
};
