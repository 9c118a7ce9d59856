import { Paper, Stack } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useMemo } from 'react';
import { postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { queries } from '../../../api/reporting.ts';
import { useT } from '../../../i18n/hooks.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { newTicketForm } from './form.ts';

export const NewTicketPage = () => {
  const t = useT();
  const { name, customer } = useMe();
  const navigate = useNavigate();
  const client = useQueryClient();
  const form = useMemo(
    () => newTicketForm(t, { name, isCustomer: customer !== undefined }),
    [t, name, customer],
  );
  return (
    <Stack maw={720}>
      <PageTitle title={t('page.newTicket')} />
      <Paper withBorder p="md">
        <FieldsForm
          form={form}
          button={t('newTicket.submit')}
          send={(body, key) => postForm('/v1/tickets', { body, idempotencyKey: key })}
          onDone={({ no }) => {
            void client.invalidateQueries({ queryKey: queries.tickets.pathKey() });
            void navigate({ to: '/tickets/$no', params: { no } });
          }}
        />
      </Paper>
    </Stack>
  );
};
