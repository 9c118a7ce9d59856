/** Renders a form. Validation errors appear at their fields, and the input is kept. */

import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { ApiError, type FieldError } from '@perennial/client/client';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import { useIsMutating, useMutation } from '@tanstack/react-query';
import { type FormEvent, type ReactNode, useEffect, useRef } from 'react';
import { problemOf } from '../../api/client.ts';
import { useT } from '../../i18n/hooks.ts';
import { ApprovalNeeded, approvalsNeeded } from '../approval-needed.tsx';
import { errorText } from '../state.tsx';
import { FieldGrid, unplacedFaults } from './field-grid.tsx';
import { type Form, initialValues } from './fields.ts';
import { LinkedText } from './linked-text.tsx';
import { Conflict, DraftRestored } from './notices.tsx';
import type { OtherChange } from './rebase.ts';
import { RemedyLink } from './remedy-link.tsx';
import { sendEdit } from './send-edit.ts';
import { useFormState } from './use-form-state.ts';

export type Submission<B extends object, T> = {
  /** `key` is the idempotency key. `ifMatch` is the ETag of `edits`, or else that of a record that does not exist yet. */
  send: (body: B, key: string, ifMatch: string) => Promise<T>;
  /**
   * The record that the form edits, such as `problem/PB-7`. Build the form from a query's current data, not from a copy:
   * it finds somebody else's change by comparing its fields' `initially`.
   */
  edits?: string;
  /** Separates the drafts of forms that have the same page, title and button. */
  draftName?: string;
};

type Props<B extends object, T> = Submission<B, T> & {
  form: Form<B>;
  /** Shown above the fields. */
  intro?: ReactNode;
  /** The label of the submit button. */
  button: string;
  /** The query key of the record in `edits`. Default: every query of the page. */
  changes?: readonly unknown[];
  /** Submitting only opens a preview, so the draft stays until `clearPageDrafts`. */
  keepDraft?: boolean;
  onDone: (answer: T) => void;
  /** Keeps the buttons in view below a long form. */
  sticky?: boolean;
  /** Adds a Back button. */
  onBack?: () => void;
};

type RefusalProps = { error: Error; elsewhere?: readonly FieldError[] };

/** `elsewhere`: the validation errors that no field shows. */
export const Refusal = ({ error, elsewhere = problemOf(error)?.errors ?? [] }: RefusalProps) => {
  const t = useT();
  const missing = problemOf(error)?.missing;
  const needed = approvalsNeeded(error);
  if (needed.length > 0)
    return (
      <Alert color="orange">
        <ApprovalNeeded numbers={needed} />
      </Alert>
    );
  return (
    <Alert color="red" role="alert">
      {elsewhere.length === 0
        ? error instanceof ApiError
          ? errorText(error, t)
          : error.message
        : elsewhere.map(({ path, line, message }) => (
            <div key={`${path} ${message}`}>
              {/* A request that a form wrote is one line of JSON. */}
              {line === undefined ? (
                <LinkedText text={message} />
              ) : line === 1 ? (
                `${path} ${message}`
              ) : (
                t('form.lineError', { line, what: message })
              )}
            </div>
          ))}
      <RemedyLink messageCode={(elsewhere[0] ?? problemOf(error))?.messageCode} />
      {missing ? <Text size="sm">{t('form.missing', { items: missing.join(', ') })}</Text> : null}
    </Alert>
  );
};

/** Any form that starts work may be asked which of the customer's open requests ordered it. */
export const RequestChoice = ({
  error,
  onChoose,
}: {
  error: Error | null;
  onChoose: (ticket: string) => void;
}) => {
  const t = useT();
  const { errors, allowed = [] } = problemOf(error) ?? {};
  if (errors?.[0]?.code !== 'whichRequest') return null;
  return (
    <Group gap="xs">
      {allowed.map((ticket) => (
        <Button key={ticket} size="xs" variant="default" onClick={() => onChoose(ticket)}>
          {ticket === 'none' ? t('form.noneOfThese') : ticket}
        </Button>
      ))}
    </Group>
  );
};

const stuck = {
  pos: 'sticky' as const,
  bottom: 0,
  py: 'sm' as const,
  bg: 'var(--mantine-color-body)' as const,
  'data-sticky-footer': true,
  style: { zIndex: 3, borderTop: '1px solid var(--hairline)' },
};

/** Stops a submit so that the user can review somebody else's change. */
class ChangedMeanwhile extends Error {
  changes: readonly OtherChange[] = [];
}

/** Says what a form does. It can change with the record, as from "Turn on" to "Turn off". */
const purposeOf = ({ button, intro }: { button: string; intro?: ReactNode }): string =>
  typeof intro === 'string' ? `${button} ${intro}` : button;

export const FieldsForm = <B extends object, T>(props: Props<B, T>) => {
  const {
    form: { fields },
    intro,
    button,
    onDone,
    onBack,
    sticky,
    edits,
    changes = [],
  } = props;
  const t = useT();
  const state = useFormState(fields, edits, [edits ? button : purposeOf(props), props.draftName]);
  const { values, base, key } = state;
  const element = useRef<HTMLFormElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const sendUnlessChanged = async (ifMatch: string): Promise<T> => {
    const { form, send } = latest.current;
    const isSame = Object.entries(initialValues(form.fields)).every(
      ([name, text]) => text === (base[name] ?? '') || text === values[name],
    );
    // A form that has left the page no longer gets the refetched record.
    if (isSame && element.current && purposeOf(latest.current) === purposeOf(props))
      return send(form.bodyOf(values), key, ifMatch);
    const { rebase } = await import('./rebase.ts');
    const conflict = new ChangedMeanwhile();
    state.update((before) => {
      const { changes: others, ...next } = rebase(form.fields, before.base, before.values);
      conflict.changes = others;
      return next;
    });
    throw conflict;
  };
  // `isPending` disables the button only at the next render, which a double click can beat.
  const isSending = useRef(false);
  const { mutate, isPending, error } = useMutation({
    mutationFn: (ticket: string | undefined) =>
      edits === undefined
        ? props.send({ ...props.form.bodyOf(values), ...(ticket && { ticket }) }, key, absentEtag)
        : sendEdit(edits, changes, sendUnlessChanged),
    onSuccess: () => {
      if (!props.keepDraft) state.deleteDraft();
    },
    onSettled: () => {
      isSending.current = false;
    },
  });
  const isConflict = error instanceof ChangedMeanwhile;
  const isUploading = useIsMutating({ mutationKey: ['form-upload'] }) > 0;
  const faults = problemOf(error)?.errors ?? [];
  const elsewhere = unplacedFaults(fields, values, faults);
  useEffect(() => {
    // In a long form, the field that was refused may be out of view.
    if (error)
      element.current
        ?.querySelector('[aria-invalid=true], [role=alert]')
        ?.scrollIntoView({ block: 'center' });
  }, [error]);
  const change = (name: string, value: string): void => {
    state.update((before) => ({ values: { ...before.values, [name]: value } }));
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // React passes the event of a dialog's form on to a form that contains the dialog's button.
    event.stopPropagation();
    if (isSending.current) return;
    isSending.current = true;
    mutate(undefined, { onSuccess: onDone });
  };
  return (
    <form ref={element} onSubmit={submit}>
      <Stack>
        {intro}
        {state.isRestored ? <DraftRestored onDiscard={state.reset} /> : null}
        {isConflict ? <Conflict changes={error.changes} /> : null}
        <FieldGrid fields={fields} values={values} faults={faults} onChange={change} />
        <Stack {...(sticky ? stuck : {})}>
          {' '}
          {error && !isConflict && (faults.length === 0 || elsewhere.length > 0) ? (
            <Refusal error={error} elsewhere={elsewhere} />
          ) : null}
          <RequestChoice error={error} onChoose={(ticket) => mutate(ticket, { onSuccess: onDone })} />
          <Group justify="flex-end">
            {onBack ? (
              <Button variant="default" onClick={onBack}>
                {t('common.back')}
              </Button>
            ) : null}
            <Button type="submit" loading={isPending} disabled={isUploading}>
              {button}
            </Button>
          </Group>
        </Stack>{' '}
      </Stack>
    </form>
  );
};
