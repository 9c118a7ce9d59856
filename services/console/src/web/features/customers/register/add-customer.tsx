/** Adds a customer together with its first site and, if wanted, its owner and a contract. */

import type { ButtonProps } from '@mantine/core';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { IconPlus } from '@tabler/icons-react';
import { postForm } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { languages, timeZones } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { useRegisterContext } from './description.ts';
import { usePlanFields } from './plan-contract.ts';
import { idField } from './row-dialog.tsx';

export const AddCustomer = (button: ButtonProps) => {
  const { t, s, timeZone: ownZone, locale: ownLocale } = useRegisterContext();

  const o = useMessages(onboardingMessages);
  const planFields = usePlanFields(ownZone, ({ contract }) => contract === 'true');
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
          { kind: 'line', name: 'ownerName', label: o('owner'), optional: true, half: true },
          { kind: 'email', name: 'ownerEmail', label: o('ownerEmail'), optional: true, half: true },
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

            initially: 'true',
          },
          ...planFields,
          idField(s),
        ],
        bodyOf: (values) => ({
          ...given(values, 'id', 'name', 'siteName', 'timeZone', 'locale', 'ownerName', 'ownerEmail'),
          ...(values.contract === 'true' && {
            from: values.from,
            ...given(values, 'plan', 'fee', 'to', 'extraDay'),
          }),
        }),
      }}
      send={(body) => postForm('/v1/customers', { body })}
      changes={[]}
    />
  );
};
