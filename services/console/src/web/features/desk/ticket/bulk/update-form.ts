import type { Translate } from '../../../../i18n/hooks.ts';
import { type Form, given } from '../../../../parts/form/fields.ts';

/** One reply or internal note for several tickets. */
export const updateForm = (t: Translate): Form<{ text?: string; visibility?: string }> => ({
  fields: [
    {
      kind: 'choice',
      name: 'visibility',
      label: t('ticketForm.visibility'),
      choices: [
        { value: 'public', label: t('composer.reply') },
        { value: 'internal', label: t('composer.note') },
      ],
      initially: 'public',
    },
    { kind: 'text', name: 'text', label: t('ticketForm.message'), hint: t('bulk.messageHint') },
  ],
  bodyOf: (values) => given(values, 'text', 'visibility'),
});
