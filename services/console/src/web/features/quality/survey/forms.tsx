/** Sends a survey now, and plans the later ones. */

import type { SurveyPlan } from '@perennial/client/client';
import { surveyMessages, surveyPages } from '@perennial/features/quality/survey/messages';
import { surveyIntervals, surveyKinds } from '@perennial/features/quality/survey/rules';
import { trainingMessages } from '@perennial/features/quality/training/messages';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { usePeople } from '../../../parts/audience.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';

type Props = { contract: { id: string; customer: string }; plan: SurveyPlan | undefined };

export const SurveyActions = ({ contract: { id, customer }, plan }: Props) => {
  const t = useT();
  const s = useMessages(surveyPages);
  const r = useMessages(trainingMessages);
  const v = useMessages(surveyMessages);
  const me = useMe();
  const peopleOf = usePeople();
  const half = true;
  const {
    every = 'quarter',
    annual = true,
    people = [],
    openDays = 14,
    lowScore = 2,
    owner = me.id,
  } = plan ?? {};
  const settings = { people, openDays, lowScore, owner };
  const fields: Field[] = [
    {
      kind: 'many',
      name: 'people',
      label: s('survey.people'),
      hint: s('survey.peopleHint'),
      choices: peopleOf(customer),
      optional: true,
    },
    { kind: 'number', name: 'openDays', label: s('survey.openDays'), half },
    { kind: 'number', name: 'lowScore', label: s('survey.lowScore'), half },
    { kind: 'entry', of: 'people', name: 'owner', label: s('survey.owner'), half },
  ];
  return (
    <>
      <DialogButton
        label={s('survey.plan')}
        submit={s('save')}
        intro={s('survey.planAbout')}
        form={bind(
          [
            {
              kind: 'pick',
              name: 'every',
              label: s('survey.every'),
              choices: choicesOf(surveyIntervals, (one) => v(`every.${one}`)),
              half,
            },
            { kind: 'flag', name: 'annual', label: v('title.annual'), optional: true },
            ...fields,
            {
              kind: 'line',
              name: 'reason',
              label: t('common.reason'),
              optional: !plan || isReasonOptional(),
            },
          ],
          { every, annual, ...settings },
        )}
        edits={`survey-plan/${id}`}
        send={(body, _key, ifMatch) =>
          api.put('/v1/survey-plans/{id}', { ifMatch, params: { id }, body: { people: [], ...body } })
        }
        changes={['surveys']}
      />
      <DialogButton
        variant="filled"
        start="survey"
        label={s('survey.send')}
        intro={s('survey.sendAbout')}
        form={bind(
          [
            {
              kind: 'choice',
              name: 'kind',
              label: r('field.kind'),
              choices: choicesOf(surveyKinds, (one) => v(`kind.${one}`)),
            },
            ...fields,
          ],
          { contract: id, kind: 'periodic', ...settings },
        )}
        send={(body) => postForm('/v1/surveys', { body: { people: [], ...body } })}
        changes={['surveys']}
      />
    </>
  );
};
