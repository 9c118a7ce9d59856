/** What a ticket has to say so that nobody asks back. The level follows from impact and urgency by the contract. Pure. */
import { requestKinds } from '@perennial/domain/ticket/rules';
import { type Choice, type Form, given } from '../../../parts/form/fields.ts';
import type { Spoken } from '../../../words/words.ts';
import type { newTicketWords } from './words.ts';

type Say = Spoken<typeof newTicketWords>;
type Reporter = { name: string; isCustomer: boolean };

const choices = (...pairs: [value: string, label: string][]): Choice[] =>
  pairs.map(([value, label]) => ({ value, label }));

export const newTicketForm = (say: Say, { name, isCustomer }: Reporter): Form => ({
  fields: [
    {
      kind: 'choice',
      name: 'type',
      label: say.type,
      choices: choices(['incident', say.incident], ['request', say.request], ['question', say.question]),
      initially: 'incident',
    },
    {
      kind: 'choice',
      name: 'requestKind',
      label: say.requestKind,
      choices: requestKinds.map((value) => ({ value, label: say[value] })),
      optional: true,
      when: ({ type }) => type === 'request',
    },
    { kind: 'line', name: 'title', label: say.title },
    { kind: 'text', name: 'description', label: say.description },
    { kind: 'entry', of: 'sites', name: 'site', label: say.site, half: true },
    { kind: 'entry', of: 'modules', name: 'module', label: say.module, half: true },
    {
      kind: 'choice',
      name: 'impact',
      label: say.impact,
      choices: choices(
        ['user', say.user],
        ['department', say.department],
        ['module', say.wholeModule],
        ['site', say.wholeSite],
      ),
      initially: 'user',
    },
    {
      kind: 'choice',
      name: 'urgency',
      label: say.urgency,
      choices: choices(
        ['low', say.low],
        ['normal', say.normal],
        ['high', say.high],
        ['critical', say.critical],
      ),
      initially: 'normal',
    },
    { kind: 'line', name: 'dataScope', label: say.dataScope, optional: true, half: true },
    { kind: 'files', name: 'attachments', label: say.attachments, optional: true, half: true },
    {
      kind: 'choice',
      name: 'channel',
      label: say.channel,
      choices: choices(
        ['phone', say.byPhone],
        ['email', say.byEmail],
        ['wecom', say.byChat],
        ['portal', say.byPortal],
      ),
      initially: isCustomer ? 'portal' : 'phone',
      when: () => !isCustomer,
    },
    { kind: 'line', name: 'name', label: say.requester, initially: isCustomer ? name : '' },
    { kind: 'line', name: 'email', label: say.email, optional: true, half: true },
    { kind: 'line', name: 'phone', label: say.phone, optional: true, half: true },
  ],
  bodyOf: (values) => ({
    ...given(
      values,
      'type',
      'title',
      'description',
      'site',
      'module',
      'impact',
      'urgency',
      'dataScope',
      'channel',
    ),
    ...(values.type === 'request' ? given(values, 'requestKind') : {}),
    attachments: (values.attachments ?? '').split('\n').filter(Boolean),
    requester: { name: (values.name ?? '').trim(), ...given(values, 'email', 'phone') },
  }),
});
