import { documentTypes } from '@perennial/features/document/rules';
import { useMe } from '../../api/me.ts';
import { useTrainingT } from '../../i18n/training.ts';
import { useAudienceFields } from '../../parts/audience.tsx';
import { choicesOf } from '../../parts/form/choices.ts';
import type { Field } from '../../parts/form/fields.ts';

/** What can change without a new revision. */
export const useSettingsFields = (): Field[] => {
  const [[s, r], me] = [useTrainingT(), useMe()];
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
