/** What opens above a page; its way out has a name for whoever does not see the cross. */

import { Modal, type ModalProps } from '@mantine/core';
import { useT } from '../i18n/hooks.ts';

export const Dialog = (props: ModalProps) => {
  const t = useT();
  const close = t('common.close');
  return <Modal closeButtonProps={{ 'aria-label': close }} {...props} />;
};
