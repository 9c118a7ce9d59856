/** Faults of a file as compilers print them: `FILE:LINE PATH MESSAGE`. */
import type { FieldFault } from '@perennial/domain/errors';
import { findingIn } from '@perennial/i18n/findings/told';
import { type Json, numberAt, textAt } from '../json.ts';
import { plain } from './table.ts';
import type { Lang } from './words.ts';

export const faultLine = (
  file: string,
  { path, message, zh, line }: Omit<FieldFault, 'code'>,
  lang: Lang = 'en',
): string => {
  const said = (lang === 'zh-CN' ? zh : undefined) ?? findingIn(lang, message);
  return plain(`${file}${line === undefined ? '' : `:${line}`} ${path || '/'} ${said}`);
};

/** A fault as the API answers it. */
export const faultOf = (json: Json): Omit<FieldFault, 'code'> => {
  const line = numberAt(json, 'line');
  const zh = textAt(json, 'zh');
  return {
    path: textAt(json, 'path'),
    message: textAt(json, 'message'),
    ...(zh === '' ? {} : { zh }),
    ...(line === undefined ? {} : { line }),
  };
};
