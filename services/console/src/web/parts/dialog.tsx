/** A modal whose close button has an accessible name. */

import { Modal, type ModalProps } from '@mantine/core';
import { useT } from '../i18n/hooks.ts';

export const Dialog = (props: ModalProps) => {
  const t = useT();
  const close = t('common.close');
  return <Modal closeButtonProps={{ 'aria-label': close }} {...props} />;
};
