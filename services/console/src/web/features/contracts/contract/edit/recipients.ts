/** The recipients of escalation steps, as `lead` or `person:li-wei`. */

import { recipientName } from '@perennial/compose/contract-diff/label';
import { stepAudiences } from '@perennial/domain/contracts/sla/policy/rules';
import { useEntries, useNameOf } from '../../../../api/directory.ts';
import { useLocale } from '../../../../i18n/hooks.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import type { Choice } from '../../../../parts/form/fields.ts';

const useRecipientName = (): ((recipient: string) => string) => {
  const names = { nameOf: useNameOf(), locale: useLocale() };
  return (recipient) => recipientName(names, recipient);
};

const namedIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, inner]) =>
        key === 'role' || key === 'rota' ? `${key}:${inner}` : namedIn(inner),
      )
    : [];

/** Roles and rotas are offered if the contract already names them. */
export const useRecipients = (contract: object): Choice[] =>
  choicesOf(
    [
      ...stepAudiences,
      ...useEntries('people').map(({ id }) => `person:${id}`),
      ...useEntries('groups').map(({ id }) => `group:${id}`),
      ...new Set(namedIn(contract)),
    ],
    useRecipientName(),
  );
