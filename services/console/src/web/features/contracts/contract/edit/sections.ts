/** Divides the contract form into the parts that the contract's page edits one at a time. */
import type { Field } from '../../../../parts/form/fields.ts';

export type Section = { name: string; label: string; hint?: string | undefined; fields: Field[] };

/** Each heading starts a section. The fields before the first one are called `firstLabel`. */
export const sectionsOf = (fields: readonly Field[], firstLabel: string): Section[] => {
  const sections: Section[] = [{ name: 'general', label: firstLabel, fields: [] }];
  for (const field of fields) {
    const { kind, name, label, hint } = field;
    if (kind === 'heading') sections.push({ name, label, hint, fields: [] });
    else sections.at(-1)?.fields.push(field);
  }
  return sections;
};
