import { documentTypes } from '@perennial/features/quality/document/rules';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useAudienceFields } from '../../../parts/audience.tsx';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { FieldOf } from '../../../parts/form/fields.ts';

/** What can change without a new revision. */
export const useSettingsFields = (): FieldOf<'/v1/documents/{no}/settings'>[] => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const me = useMe();
  const choices = choicesOf(documentTypes, (type) => r(`type.${type}`));
  return [
    { kind: 'pick', name: 'type', label: s('type'), choices, initially: 'manual', half: true },
    { kind: 'entry', of: 'people', name: 'owner', label: s('owner'), initially: me.id, half: true },
    { kind: 'number', name: 'reviewMonths', label: s('reviewMonths'), initially: '12', half: true },
    { kind: 'number', name: 'keepYears', label: s('keepYears'), initially: '10', half: true },
    ...useAudienceFields(),
    { kind: 'number', name: 'dueDays', label: s('dueDays'), initially: '14', half: true },
  ];
};
