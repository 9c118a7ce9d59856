/** The buttons that take an article through its review. */

import { Button, Text } from '@mantine/core';
import { imagesOf } from '@perennial/domain/desk/article/rules';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { type Translate, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Form, given } from '../../../parts/form/fields.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { errorText } from '../../../parts/state.tsx';
import { articlesKey, type Editorial } from './queries.ts';

type Step = Editorial['allowed'][number] | 'confirm';
type Props = { no: string; editorial: Editorial };

const send = ({ no, editorial: { rev } }: Props, step: Step, body: object = {}) =>
  postForm(`/v1/articles/{no}/${step}`, { params: { no }, body: { ...body, rev } });

const reasonForm = (label: string): Form => ({
  fields: [{ name: 'reason', label, kind: 'text' }],
  bodyOf: (values) => given(values, 'reason'),
});

/** `unchecked`: the reviewer must confirm that flagged details may become public. */
const reviewForm = (t: Translate, unchecked: boolean): Form => ({
  fields: [
    { name: 'reviewOn', label: t('article.nextReview'), kind: 'date', optional: true },
    ...(unchecked
      ? [
          {
            name: 'accept',
            label: t('article.findings'),
            kind: 'checks',
            choices: [{ value: 'yes', label: t('article.acceptFindings') }],
          } as const,
        ]
      : []),
  ],
  bodyOf: (values) => ({
    ...given(values, 'reviewOn'),
    ...(values.accept === 'yes' && { acceptFindings: true }),
  }),
});

export const ConfirmButton = (props: Props) => {
  const t = useT();
  return (
    <DialogButton
      label={t('article.confirm')}
      form={reviewForm(t, false)}
      send={(body) => send(props, 'confirm', body)}
      changes={articlesKey}
    />
  );
};

export const Actions = (props: Props) => {
  const t = useT();
  const me = useMe();
  const client = useQueryClient();
  const { allowed, latest, findings, ticket } = props.editorial;
  const isFlagged = findings.length > 0 || (ticket !== undefined && imagesOf(latest.content.body).length > 0);
  const submit = useMutation({
    mutationFn: () => send(props, 'submit'),
    onSettled: () => client.invalidateQueries({ queryKey: articlesKey }),
  });
  const offer = (step: Exclude<Step, 'confirm'>, form: Form, isMine: boolean) =>
    allowed.includes(step) && isMine ? (
      <DialogButton
        size="sm"
        variant={step === 'publish' ? 'filled' : 'default'}
        label={t(`revisionStep.${step}`)}
        form={form}
        send={(body) => send(props, step, body)}
        changes={articlesKey}
      />
    ) : null;
  const [writes, reviews] = [me.can('article.write'), me.can('article.publish')];
  const discardForm: Form = {
    fields: [
      {
        name: 'sure',
        label: t('revisionStep.discard'),
        kind: 'checks',
        choices: [{ value: 'yes', label: t('article.discardHint') }],
      },
    ],
    bodyOf: () => ({}),
  };
  return (
    <>
      {submit.error ? (
        <Text size="sm" c="var(--mantine-color-error)" role="alert">
          {errorText(submit.error, t)}
        </Text>
      ) : null}
      {offer('withdraw', reasonForm(t('common.reason')), reviews)}
      {offer('discard', discardForm, writes)}
      {writes ? (
        <ButtonLink to="/knowledge/$no/edit" params={{ no: props.no }} variant="default">
          {t('article.edit')}
        </ButtonLink>
      ) : null}
      {offer('return', reasonForm(t('article.whatToChange')), reviews)}
      {offer(
        'publish',
        reviewForm(t, latest.content.visibility === 'public' && isFlagged),
        reviews && latest.edited.by !== me.id,
      )}
      {allowed.includes('submit') && writes ? (
        <Button loading={submit.isPending} onClick={() => submit.mutate()}>
          {t('revisionStep.submit')}
        </Button>
      ) : null}
    </>
  );
};
