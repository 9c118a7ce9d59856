import { type Message, msg } from '@perennial/messages/message';
import { dayOf } from '../../contracts/calendar/dates.ts';
import { DomainError, type FieldFault } from '../../errors.ts';
import { fieldPattern, narrowed } from './match.ts';
import type { CustomField, FieldValue, RequestType } from './rules.ts';

/** Chinese input methods type full-width digits and signs. Free text stays as it was typed. */
const normalized = ({ kind, choices = [] }: CustomField, text: string): string => {
  if (kind === 'text' || choices.includes(text)) return text;
  if (kind === 'choice') return choices.find((one) => fieldPattern(text).test(one)) ?? text;
  return narrowed(text).replace('。', '.');
};

const errorOf = ({ label, kind, required, choices = [] }: CustomField, text: string): Message | undefined => {
  if (text === '') return required ? msg('requestType.required', { label }) : undefined;
  if (kind === 'number' && !/^-?\d+(\.\d+)?$/.test(text)) return msg('requestType.notNumber', { label });
  if (kind === 'date' && dayOf(text) === undefined) return msg('requestType.notDate', { label });
  if (kind === 'choice' && !choices.includes(text)) return msg('requestType.notChoice', { label, choices });
  return undefined;
};

/**
 * Validates the given values and returns them in the type's order, including empty ones. With `all`, an omitted field
 * counts as empty.
 * @throws DomainError `request.invalid`, naming each invalid field.
 */
export const validateValues = (
  { name, fields }: RequestType,
  given: Record<string, string>,
  which: 'all' | 'given',
): FieldValue[] => {
  const texts = new Map(Object.entries(given));
  const errors: FieldFault[] = [...texts.keys()]
    .filter((key) => !fields.some((field) => field.key === key))
    .map((key) => ({
      path: `/fields/${key}`,
      code: 'unknown',
      ...msg('requestType.unknownField', { name, key }),
    }));
  const values: FieldValue[] = [];
  for (const field of fields.filter(({ key }) => which === 'all' || texts.has(key))) {
    const { key, label } = field;
    // Barcode scanners separate the parts of a UDI with a control character.
    const text = normalized(field, (texts.get(key) ?? '').replaceAll(/\p{Cc}+/gu, ' ').trim());
    const error = errorOf(field, text);
    if (error) errors.push({ path: `/fields/${key}`, code: text === '' ? 'required' : 'invalid', ...error });
    values.push({ key, label, text });
  }
  const [first] = errors;
  if (first) throw new DomainError('request.invalid', first, { errors });
  return values;
};
