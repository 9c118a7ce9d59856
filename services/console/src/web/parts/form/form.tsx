/** Renders a form. Validation errors appear at their fields, and the input is kept. */

import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { ApiError, type FieldError } from '@perennial/client/client';
import { useIsMutating, useMutation } from '@tanstack/react-query';
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { problemOf } from '../../api/client.ts';
import { useT } from '../../i18n/hooks.ts';
import { ApprovalNeeded, approvalsNeeded } from '../approval-needed.tsx';
import { errorText } from '../state.tsx';
import { FieldGrid, unplacedFaults } from './field-grid.tsx';
import { type Form, initialValues } from './fields.ts';
import { LinkedText } from './linked-text.tsx';
import { usePrefill } from './start.ts';

type Props<B extends object, T> = {
  form: Form<B>;
  /** Shown above the fields. */
  intro?: ReactNode;
  /** The label of the submit button. */
  button: string;
  /** `key` is the idempotency key. */
  send: (body: B, key: string) => Promise<T>;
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
      {missing ? <Text size="sm">{t('form.missing', { items: missing.join(', ') })}</Text> : null}
    </Alert>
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

export const FieldsForm = <B extends object, T>({
  form: { fields, bodyOf },
  intro,
  button,
  send,
  onDone,
  onBack,
  sticky,
}: Props<B, T>) => {
  const t = useT();
  const prefill = usePrefill(fields);
  const [values, setValues] = useState(() => ({ ...initialValues(fields), ...prefill }));
  // A retry reuses the idempotency key. Any edit makes a new one.
  const [key, setKey] = useState(() => crypto.randomUUID());
  // `isPending` disables the button only at the next render, which a double click can beat.
  const isSending = useRef(false);
  const { mutate, isPending, error } = useMutation({
    mutationFn: () => send(bodyOf(values), key),
    onSettled: () => {
      isSending.current = false;
    },
  });
  const isUploading = useIsMutating({ mutationKey: ['form-upload'] }) > 0;
  const faults = problemOf(error)?.errors ?? [];
  const elsewhere = unplacedFaults(fields, values, faults);
  const element = useRef<HTMLFormElement>(null);
  useEffect(() => {
    // In a long form, the field that was refused may be out of view.
    if (error)
      element.current
        ?.querySelector('[aria-invalid=true], [role=alert]')
        ?.scrollIntoView({ block: 'center' });
  }, [error]);
  const change = (name: string, value: string): void => {
    setValues((before) => ({ ...before, [name]: value }));
    setKey(crypto.randomUUID());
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
        <FieldGrid fields={fields} values={values} faults={faults} onChange={change} />
        <Stack {...(sticky ? stuck : {})}>
          {' '}
          {error && (faults.length === 0 || elsewhere.length > 0) ? (
            <Refusal error={error} elsewhere={elsewhere} />
          ) : null}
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
