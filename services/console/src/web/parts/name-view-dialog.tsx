import { useT } from '../i18n/hooks.ts';
import { Dialog } from './dialog.tsx';
import { FieldsForm } from './form/form.tsx';

type Props = { onSave: (name: string) => void; onClose: () => void };

export const NameViewDialog = ({ onSave, onClose }: Props) => {
  const t = useT();
  return (
    <Dialog opened onClose={onClose} title={t('views.saveCurrent')}>
      <FieldsForm
        form={{
          fields: [{ kind: 'line', name: 'name', label: t('common.name') }],
          bodyOf: ({ name = '' }) => ({ name: name.trim() }),
        }}
        button={t('views.save')}
        send={async ({ name }) => onSave(name)}
        onDone={onClose}
        onBack={onClose}
      />
    </Dialog>
  );
};
