/** Options that documents and courses share. */

import { locale } from '@perennial/cli-kit/language';
import { repeated } from '@perennial/cli-kit/options/kinds';
import { joined } from '@perennial/cli-kit/output/format';
import type { Audience } from '@perennial/client/client';
import { trainingMessages } from '../messages.ts';

export const words = () => trainingMessages(locale());

export const audienceOptions = {
  'audience.customers': repeated('--customer <id>'),
  'audience.roles': repeated('--role <role>'),
  'audience.people': repeated('--person <id>'),
  'audience.staff': { flags: '--staff', parse: () => true },
} as const;

export const audienceText = ({ staff, customers, roles, people }: Audience): string =>
  joined(
    ' ',
    staff && '--staff',
    ...Object.entries({ customer: customers, role: roles, person: people }).flatMap(([flag, ids]) =>
      ids.map((id) => `--${flag} ${id}`),
    ),
  );
