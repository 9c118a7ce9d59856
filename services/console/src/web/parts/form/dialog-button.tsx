/** A form in a dialog, and a button that opens one. */
import { Button, type ButtonProps } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Dialog } from '../dialog.tsx';
import type { Form } from './fields.ts';
import { FieldsForm, type Submission } from './form.tsx';
import { useEndStart, useStart } from './start.ts';

export type FormAction<B extends object, T> = Submission<B, T> & {
  label: string;
  /** Default: the label. */
  title?: string;
  /** The label of the submit button. Default: the label. */
  submit?: string;
  /** Shown above the form, e.g. the consequences of the action. */
  intro?: ReactNode;
  form: Form<B>;
  /** Shown after a successful submit, e.g. a one-time secret. If there is nothing to show, the dialog closes. */
  answer?: (answer: T, close: () => void) => ReactNode;
  /** The query key to invalidate afterwards. `[]` invalidates every query. */
  changes: readonly unknown[];
};

type DialogProps<B extends object, T> = FormAction<B, T> & { onClose: () => void };

const isLarge = ({ fields }: Form): boolean => fields.some(({ kind }) => kind === 'document');

/** A separate component, so that its state resets whenever the dialog opens. */
const Content = <B extends object, T>(props: DialogProps<B, T>) => {
  const { label, submit = label, intro, send, answer, changes, onClose } = props;
  const client = useQueryClient();
  const [result, setResult] = useState<ReactNode>();
  if (result) return result;
  return (
    <FieldsForm
      intro={intro}
      send={send}
      form={props.form}
      edits={props.edits}
      changes={changes}
      draftName={props.draftName}
      sticky={isLarge(props.form)}
      button={submit}
      onBack={onClose}
      onDone={(response) => {
        void client.invalidateQueries({ queryKey: changes });
        const shown = answer?.(response, onClose);
        if (shown) setResult(shown);
        else onClose();
      }}
    />
  );
};

export const FormDialog = <B extends object, T>({
  opened,
  ...props
}: DialogProps<B, T> & { opened: boolean }) => (
  // A stray click beside the dialog must not discard the input.
  <Dialog
    opened={opened}
    onClose={props.onClose}
    title={props.title ?? props.label}
    size={isLarge(props.form) ? 'xl' : 'lg'}
    closeOnClickOutside={false}
  >
    <Content {...props} />
  </Dialog>
);

/** `start`: a link with this name in its `start` parameter opens the dialog. */
export const DialogButton = <B extends object, T>(
  props: ButtonProps & FormAction<B, T> & { start?: string },
) => {
  const { label, title, submit, intro, form, send, answer, changes, start, edits, draftName, ...button } =
    props;
  const isStarted = useStart().start === start && start !== undefined;
  const endStart = useEndStart();
  const [opened, { open, close }] = useDisclosure();
  // Each row of a table has its own draft.
  const [row, setRow] = useState<string>();
  return (
    <>
      <Button
        size="xs"
        variant="default"
        {...button}
        onClick={({ currentTarget }) => {
          setRow(currentTarget.closest('tr')?.cells[0]?.textContent);
          open();
        }}
      >
        {label}
      </Button>
      <FormDialog
        opened={opened || isStarted}
        label={label}
        title={title}
        submit={submit}
        intro={intro}
        form={form}
        send={send}
        answer={answer}
        edits={edits}
        draftName={draftName ?? (edits ? undefined : row)}
        changes={changes}
        onClose={isStarted ? endStart : close}
      />
    </>
  );
};
