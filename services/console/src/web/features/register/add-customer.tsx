/** Adds a customer together with its first site and, if wanted, a contract from a service plan. */
import type { ButtonProps } from '@mantine/core';
import { freeId } from '@perennial/domain/register/free-id';
import { onboardingMessages } from '@perennial/messages/onboarding';

import { IconPlus } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useRef } from 'react';
import { useMessages } from '../../i18n/hooks.ts';
import { languages, timeZones } from '../../parts/form/choices.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import type { Values } from '../../parts/form/fields.ts';
import { useRegisterContext } from './description.ts';
import { addPlanContract, usePlanFields } from './plan-contract.ts';
import { idField } from './row-dialog.tsx';
import { createRow, rowsQuery } from './rows.ts';

export const AddCustomer = (button: ButtonProps) => {
  const { t, s, timeZone: ownZone, locale: ownLocale } = useRegisterContext();
  const client = useQueryClient();
  const o = useMessages(onboardingMessages);
  const planFields = usePlanFields(ownZone, ({ contract }) => contract === 'true');
  // If a later request fails, the retry continues with the same ids instead of adding the customer twice.
  const created = useRef<{ name?: string; customer?: string; site?: string }>({});

  const send = async ({
    name: typed = '',
    id = '',
    siteName = '',
    timeZone = '',
    locale,
    contract,
    ...terms
  }: Values) => {
    const name = typed.trim();
    const existing = async (register: 'customers' | 'sites') =>
      (await client.fetchQuery({ ...rowsQuery(register), staleTime: 0 })).items;
    if (created.current.name !== name) created.current = { name };
    const done = created.current;
    if (done.customer === undefined) {
      const others = await existing('customers');
      if (others.some((one) => one.name === name)) throw new Error(s('customers.nameTaken', { name }));
      const customer = id.trim() || freeId(name, 'customer', others);
      await createRow('customers', { id: customer, name, locale }, s('field.idTaken', { id: customer }));
      done.customer = customer;
    }
    const { customer } = done;
    if (done.site === undefined) {
      const site = freeId(`${customer} ${freeId(siteName, 'site', [])}`, 'site', await existing('sites'));
      const row = { id: site, name: siteName.trim() || name, customer, timeZone };
      await createRow('sites', row, s('field.idTaken', { id: site }));
      done.site = site;
    }
    if (contract === 'true') await addPlanContract({ ...terms, customer, timeZone });
    created.current = {};
  };

  return (
    <DialogButton
      variant="filled"
      leftSection={<IconPlus size={16} stroke={1.75} />}
      {...button}
      label={s('customers.add')}
      form={{
        fields: [
          { kind: 'line', name: 'name', label: s('customers.name') },
          {
            kind: 'line',
            name: 'siteName',
            label: s('customers.siteName'),
            hint: s('customers.siteHint'),
            optional: true,
          },
          {
            kind: 'pick',
            name: 'timeZone',
            label: t('calendar.timeZone'),
            choices: timeZones(),
            initially: ownZone,
            half: true,
          },
          {
            kind: 'pick',
            name: 'locale',
            label: s('field.language'),
            choices: languages,
            initially: ownLocale,
            half: true,
          },
          {
            kind: 'flag',
            name: 'contract',
            label: o('withContract'),
            hint: o('withContractHint'),
            initially: 'true',
          },
          ...planFields,
          idField(s),
        ],
        bodyOf: (values) => values,
      }}
      send={send}
      changes={[]}
    />
  );
};
