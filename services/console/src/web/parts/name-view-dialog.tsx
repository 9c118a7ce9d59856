import { automationPages } from '@perennial/features/desk/automation/messages';
import { useMessages, useT } from '../i18n/hooks.ts';
import { Dialog } from './dialog.tsx';
import { FieldsForm } from './form/form.tsx';

type Props = {
  mayShare: boolean;
  onSave: (view: { name: string; shared: boolean }) => Promise<void>;
  onClose: () => void;
};

export const NameViewDialog = ({ mayShare, onSave, onClose }: Props) => {
  const t = useT();
  const s = useMessages(automationPages);
  return (
    <Dialog opened onClose={onClose} title={t('views.saveCurrent')}>
      <FieldsForm
        form={{
          fields: [
            { kind: 'line', name: 'name', label: t('common.name') },
            { kind: 'flag', name: 'shared', label: s('view.share'), optional: true, when: () => mayShare },
          ],
          bodyOf: ({ name = '', shared }) => ({ name, shared: shared === 'true' }),
        }}
        button={t('views.save')}
        send={onSave}
        onDone={onClose}
        onBack={onClose}
      />
    </Dialog>
  );
};
