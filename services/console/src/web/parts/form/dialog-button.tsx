/** A button that opens a form in a dialog. */
import { Button, type ButtonProps } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Dialog } from '../dialog.tsx';
import type { Form } from './fields.ts';
import { FieldsForm } from './form.tsx';

type Props<B extends object, T> = ButtonProps & {
  label: string;
  form: Form<B>;
  send: (body: B, key: string) => Promise<T>;
  /** Shown after a successful submit, e.g. a one-time secret. Without it the dialog closes. */
  answer?: (answer: T) => ReactNode;
  /** The query key to invalidate afterwards. */
  changes: readonly unknown[];
};

export const DialogButton = <B extends object, T>({
  label,
  form,
  send,
  answer,
  changes,
  ...button
}: Props<B, T>) => {
  const [opened, { open, close }] = useDisclosure();
  const client = useQueryClient();
  return (
    <>
      <Button size="xs" variant="default" {...button} onClick={open}>
        {label}
      </Button>
      <Dialog opened={opened} onClose={close} title={label} size="lg">
        <DialogContent
          {...{ label, form, send, close, ...(answer ? { answer } : {}) }}
          onDone={() => void client.invalidateQueries({ queryKey: changes })}
        />
      </Dialog>
    </>
  );
};

type ContentProps<B extends object, T> = Pick<Props<B, T>, 'label' | 'form' | 'send' | 'answer'> & {
  close: () => void;
  onDone: () => void;
};

/** A separate component, so that its state resets whenever the dialog opens. */
const DialogContent = <B extends object, T>({
  label,
  form,
  send,
  answer,
  close,
  onDone,
}: ContentProps<B, T>) => {
  const [told, setTold] = useState<ReactNode>();
  if (told !== undefined) return told;
  return (
    <FieldsForm
      form={form}
      button={label}
      send={send}
      onBack={close}
      onDone={(answered) => {
        onDone();
        if (answer) setTold(answer(answered));
        else close();
      }}
    />
  );
};
