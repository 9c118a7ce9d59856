/** The vendor's bank account and tax number. */
import { Group } from '@mantine/core';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { payeeFields } from '@perennial/features/billing/statement/report/lines';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Note } from '../../../parts/note.tsx';
import { Failed } from '../../../parts/state.tsx';

const usePayee = () =>
  useQuery({ queryKey: ['payee'], queryFn: ({ signal }) => api.get('/v1/payee', { signal }) });

export const EditPayee = () => {
  const [a, { tenant, vendorName }, { data, error }] = [useMessages(accountMessages), useMe(), usePayee()];
  if (!data) return error && <Failed error={error} />;
  const known = { accountName: vendorName, ...data };
  return (
    <DialogButton
      label={a('bankDetails')}
      submit={a('save')}
      intro={a('bankDetailsLead')}
      form={{
        fields: payeeFields.map((name) => ({
          kind: 'line',
          name,
          label: a(name),
          initially: known[name],
          optional: name === 'taxNumber',
        })),
        bodyOf: ({ accountName = '', bank = '', account = '', taxNumber }) => ({
          accountName,
          bank,
          account,
          taxNumber: taxNumber?.trim() || undefined,
        }),
      }}
      edits={`payee/${tenant}`}
      send={(body, _key, ifMatch) => api.post('/v1/payee', { body, ifMatch })}
      changes={[]}
    />
  );
};

export const MissingPayee = () => {
  const [a, { data }] = [useMessages(accountMessages), usePayee()];
  if (!data || data.account) return null;
  return (
    <Group gap="xs">
      <Note>{a('noBankDetails')}</Note>
      <EditPayee />
    </Group>
  );
};
