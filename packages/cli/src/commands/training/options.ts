/** Options that documents and courses share. */

import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { Audience } from '@perennial/client/client';
import { trainingMessages } from '@perennial/messages/training';
import { locale } from '../../language.ts';
import type { BodyOption } from '../../options/body.ts';
import { wholeNumber } from '../../options/parse.ts';
import { joined } from '../../output/format.ts';

export const words = () => trainingMessages(locale());

export const number = (flags: string): BodyOption => ({ flags, parse: wholeNumber });
export const repeated = (flags: string): BodyOption => ({ flags, repeat: true });

export const yesOrNo = (flags: string): BodyOption => ({
  flags: `${flags} <yes|no>`,
  parse: (text) => {
    if (text === 'yes' || text === 'no') return text === 'yes';
    throw new InvalidArgumentError(words()('cli.yesOrNo'));
  },
});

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
