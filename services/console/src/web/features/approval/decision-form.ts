/** What a signer chooses before the sheet is made: capacity, decision, reason, and how they prove who they are. Pure. */

import { type Choice, type Form, given, type Values } from '../../parts/form/fields.ts';
import type { Spoken } from '../../words/words.ts';
import type { Way } from './capacities.ts';
import type { Asked, Passkey } from './queries.ts';
import type { approvalWords } from './words.ts';

type Say = Spoken<typeof approvalWords>;

const nameOf = ({ purpose, onBehalfOf }: Way, say: Say): string => {
  if (purpose === 'break-glass') return say.breakGlass;
  if (purpose === 'review') return say.review;
  return onBehalfOf ? say.onBehalfOf(onBehalfOf.name) : say.own;
};

const withPassword = 'password';

export const askForm = (ways: readonly Way[], passkeys: readonly Passkey[], say: Say): Form<Asked> => {
  const wayOf = ({ way }: Values): Way | undefined => ways[Number(way)];
  const needsReason = (values: Values): boolean =>
    values.verdict === 'reject' || wayOf(values)?.purpose === 'break-glass';
  const methods: Choice[] = [
    ...passkeys.map(({ id, name }) => ({ value: id, label: say.byPasskey(name) })),
    { value: withPassword, label: say.byPassword },
  ];
  return {
    fields: [
      {
        kind: 'choice',
        name: 'way',
        label: say.capacity,
        choices: ways.map((way, i) => ({ value: `${i}`, label: nameOf(way, say) })),
        initially: '0',
        when: () => ways.length > 1,
      },
      {
        kind: 'choice',
        name: 'verdict',
        label: say.verdict,
        choices: [
          { value: 'approve', label: say.approve },
          { value: 'reject', label: say.reject },
        ],
        initially: 'approve',
        when: (values) => wayOf(values)?.purpose !== 'break-glass',
      },
      { kind: 'text', name: 'reason', label: say.reason, optional: (values) => !needsReason(values) },
      {
        kind: 'choice',
        name: 'how',
        label: say.how,
        choices: methods,
        initially: methods[0]?.value ?? withPassword,
        when: () => methods.length > 1,
      },
    ],
    bodyOf: (values) => {
      const { purpose = 'approve', role, onBehalfOf } = wayOf(values) ?? {};
      return {
        purpose,
        verdict: values.verdict === 'reject' && purpose !== 'break-glass' ? 'reject' : 'approve',
        ...given(values, 'reason'),
        ...(role === undefined ? {} : { role }),
        ...(onBehalfOf === undefined ? {} : { onBehalfOf: onBehalfOf.id }),
        ...(values.how === withPassword || values.how === undefined ? {} : { credential: values.how }),
      };
    },
  };
};
