/** The first step of signing: capacity, decision, reason and authentication method. */

import type { Translate } from '../../../i18n/hooks.ts';
import { type Choice, type Form, given, type Values } from '../../../parts/form/fields.ts';
import type { Way } from './capacities.ts';
import type { Asked, Passkey } from './queries.ts';

const nameOf = ({ purpose, onBehalfOf }: Way, t: Translate): string => {
  if (purpose === 'break-glass') return t('decision.breakGlass');
  if (purpose === 'review') return t('decision.review');
  return onBehalfOf ? t('decision.onBehalfOf', { name: onBehalfOf.name }) : t('decision.ownRole');
};

const withPassword = 'password';

type Options = {
  /** The approval accepts a risk, and the signer's reason is the only record of why. */
  isRisk?: boolean;
  /** It can only be rejected. */
  isOutdated?: boolean;
};

export const askForm = (
  ways: readonly Way[],
  passkeys: readonly Passkey[],
  t: Translate,
  { isRisk = false, isOutdated = false }: Options = {},
): Form<Asked> => {
  const wayOf = ({ way }: Values): Way | undefined => ways[Number(way)];
  const needsReason = (values: Values): boolean =>
    isRisk || values.verdict === 'reject' || wayOf(values)?.purpose === 'break-glass';
  const methods: Choice[] = [
    ...passkeys.map(({ id, name }) => ({ value: id, label: t('decision.byPasskey', { name }) })),
    { value: withPassword, label: t('decision.byPassword') },
  ];
  const verdicts = isOutdated ? (['reject'] as const) : (['approve', 'reject'] as const);
  return {
    fields: [
      {
        kind: 'choice',
        name: 'way',
        label: t('decision.capacity'),
        choices: ways.map((way, i) => ({ value: `${i}`, label: nameOf(way, t) })),
        initially: '0',
        when: () => ways.length > 1,
      },
      {
        kind: 'choice',
        name: 'verdict',
        label: t('common.decision'),
        choices: verdicts.map((value) => ({ value, label: t(`decision.${value}`) })),
        initially: verdicts[0],
        when: (values) => wayOf(values)?.purpose !== 'break-glass',
      },
      { kind: 'text', name: 'reason', label: t('common.reason'), optional: (values) => !needsReason(values) },
      {
        kind: 'choice',
        name: 'how',
        label: t('decision.authentication'),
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
