/** The recipients of escalation steps, as `lead` or `person:li-wei`. */
import { stepAudiences } from '@perennial/domain/sla/policy/rules';
import { contractTermsMessages } from '@perennial/messages/contract-terms';
import { labelOrId } from '@perennial/messages/labels';
import { useEntries, useNameOf } from '../../../api/directory.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { Choice } from '../../../parts/form/fields.ts';

export const useRecipientName = (): ((recipient: string) => string) => {
  const [c, nameOf, locale] = [useMessages(contractTermsMessages), useNameOf(), useLocale()];
  return (recipient) => {
    const audience = stepAudiences.find((one) => one === recipient);
    if (audience) return c(`to.${audience}`);
    const [, kind, id = recipient] = /^(\w+):(.*)$/.exec(recipient) ?? [];
    if (kind === 'role') return c('to.role', { name: labelOrId(locale, 'role', id) });
    if (kind === 'rota') return c('to.rota', { name: id });
    return nameOf(kind === 'group' ? 'groups' : 'people', id) ?? id;
  };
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
