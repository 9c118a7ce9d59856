import { Button, type ButtonProps } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';

const TicketDialog = lazy(async () => ({ default: (await import('./dialog.tsx')).TicketDialog }));

/** Opens a ticket's conversation, reply box and commands over the current page. */
export const QuickView = ({ no, title, ...button }: ButtonProps & { no: string; title: string }) => {
  const [isOpen, setOpen] = useState(false);
  const client = useQueryClient();
  const close = (): void => {
    setOpen(false);
    void client.invalidateQueries();
  };
  return (
    <>
      <Button {...button} onClick={() => setOpen(true)} />
      <Suspense>{isOpen ? <TicketDialog no={no} title={title} onClose={close} /> : null}</Suspense>
    </>
  );
};
