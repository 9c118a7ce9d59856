/** A modal whose close button has an accessible name. */

import { Modal, type ModalProps } from '@mantine/core';
import { createContext } from 'react';
import { useT } from '../i18n/hooks.ts';

/** The title of the enclosing dialog, if it is plain text. */
export const DialogTitle = createContext('');

export const Dialog = (props: ModalProps) => {
  const t = useT();
  const close = t('common.close');
  return (
    <DialogTitle value={typeof props.title === 'string' ? props.title : ''}>
      <Modal closeButtonProps={{ 'aria-label': close }} {...props} />
    </DialogTitle>
  );
};
