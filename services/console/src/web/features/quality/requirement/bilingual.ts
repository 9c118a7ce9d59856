/** Texts in two languages. Most people write only one, so a form has one field for both until the user asks for two. */
import type { Bilingual } from '@perennial/domain/quality/requirement/rules';
import type { requirementMessages } from '@perennial/features/quality/requirement/messages';
import type { Field, Values } from '../../../parts/form/fields.ts';

export type Words = ReturnType<typeof requirementMessages>;

export const isTranslated = (text: Bilingual | undefined): boolean => text?.zh !== text?.en;

export const translateField = (r: Words): Field => ({
  kind: 'flag',
  name: 'translate',
  label: r('translate'),
  optional: true,
});

/** The single field is the one of the user's `language`, so ticking the box keeps what was typed. */
export const textFields = (
  r: Words,
  language: keyof Bilingual,
  name: string,
  label: string,
  more: Pick<Field, 'when' | 'optional'> = {},
): Field[] => {
  const other = language === 'zh' ? 'en' : 'zh';
  return [
    { kind: 'text', name: `${name}.${language}`, label, ...more },
    {
      kind: 'text',
      name: `${name}.${other}`,
      label: r(other === 'zh' ? 'inChinese' : 'inEnglish', { label }),
      optional: true,
      when: (values: Values) => values.translate === 'true' && (more.when?.(values) ?? true),
    },
  ];
};

/** An untranslated text is edited in one language, and the server copies it to the other. */
export const editable = (
  text: Bilingual | undefined,
  language: keyof Bilingual,
): Partial<Bilingual> | undefined => (text && !isTranslated(text) ? { [language]: text[language] } : text);
