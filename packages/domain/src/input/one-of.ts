import { type Message, msg } from '@perennial/messages/message';
import { z } from 'zod';
import { unknownField } from './faults.ts';
import { isObject } from './is-object.ts';

/**
 * An object with exactly one field, whose name says which form it is. A union would answer with the faults of whatever
 * form comes first; here the form that was written speaks. `beside` are options some form takes next to its name.
 */
export const oneOf = <T>(
  forms: Readonly<Record<string, z.ZodType<T>>>,
  beside: readonly string[] = [],
): z.ZodType<T> => {
  const names = Object.keys(forms);

  return z.unknown().transform((value, ctx): T => {
    const fail = (code: string, message: Message, path: string[] = []) => {
      ctx.addIssue({ code: 'custom', params: { code }, ...message, path, input: value });
      return z.NEVER;
    };
    if (value === undefined) return fail('missing', msg('input.formRequired', { names }));
    if (!isObject(value)) return fail('invalid_type', msg('input.formObject', { names }));
    const given = Object.keys(value).filter((name) => !beside.includes(name));
    const unknown = given.filter((name) => !Object.hasOwn(forms, name));
    for (const name of unknown) fail('unknown', unknownField(name, names), [name]);
    if (unknown.length > 0) return z.NEVER;
    const [name] = given;
    const form = name === undefined ? undefined : forms[name];
    if (form === undefined) return fail('missing', msg('input.formRequired', { names }));
    if (given.length > 1) return fail('either', msg('input.severalForms', { names: given }));
    const parsed = form.safeParse(value, { reportInput: true });
    if (parsed.success) return parsed.data;
    ctx.issues.push({ code: 'invalid_union', errors: [parsed.error.issues], input: value });
    return z.NEVER;
  });
};
