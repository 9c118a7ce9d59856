/** Finds text that identifies a person or a customer, so that it can be removed before other customers read it. */

import { escapeRegExp } from '../../text/escape-regexp.ts';
import { imageUrl } from './rules.ts';

export const detailKinds = ['email', 'id-number', 'phone', 'ip-address', 'customer', 'name'] as const;
export type DetailKind = (typeof detailKinds)[number];

/** `text` is exactly as it appears, so that an editor can replace it. */
export type PersonalDetail = { kind: DetailKind; text: string };

export type KnownNames = { name: readonly string[]; customer: readonly string[] };

const surnames =
  '王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董潘袁蔡蒋余杜叶苏魏吕丁沈姚卢姜崔钟谭陆汪范廖贾夏韦邹孟熊秦邱尹薛';

/** A number inside a longer code, such as a lot number or a UDI, is not personal. */
const alone = (pattern: string): RegExp => new RegExp(`(?<![\\w.)-])(?:${pattern})(?![\\w(-]|\\.\\d)`, 'g');

const patterns: Partial<Record<DetailKind, RegExp>> = {
  'email': /(?<![\w.+-])[\w.+-]{1,64}@[a-z\d-]{1,63}(?:\.[a-z\d-]{1,63}){0,5}\.[a-z]{2,24}/gi,
  'id-number': alone(String.raw`[1-9]\d{5}(?:19|20)\d\d[01]\d[0-3]\d{4}[\dXx]`),
  'phone':
    /(?<![\w)+])(?<!(?:批号|批次|序列号|单号|lot|serial)[^\d\n]{0,5})(?<!\w-)(?:(?:\+?86[ -]?)?1[3-9]\d[ -]?\d{4}[ -]?\d{4}|(?:\(0\d{2,3}\) ?|0\d{2,3}[ -])\d{3,4}[ -]?\d{4}|\+\d{1,3}(?:[ -]?\d){7,12})(?!\w)/gi,
  'ip-address': alone(
    String.raw`(?<![vV] ?|版本 ?)(?:[1-9]\d|1\d\d|2[0-4]\d)(?:\.(?:25[0-5]|2[0-4]\d|1?\d?\d)){3}`,
  ),
  'name': new RegExp(
    `[${surnames}](?:经理|主任|主管|总监|先生|女士|小姐|老师|医生|师傅|会计)|\\b(?:Mrs?|Ms|Dr)\\.? [A-Z][a-z]+`,
    'g',
  ),
};

/** Latin names match as whole words. Chinese has no spaces, so Chinese names match anywhere. */
const namePattern = (names: readonly string[]): RegExp | undefined => {
  const usable = [...new Set(names.map((name) => name.trim()))].filter((name) => name.length > 1);
  const choices = usable
    .toSorted((a, b) => b.length - a.length)
    .map((name) => `${/^\w/.test(name) ? '\\b' : ''}${escapeRegExp(name)}${/\w$/.test(name) ? '\\b' : ''}`);
  return choices.length > 0 ? new RegExp(choices.join('|'), 'gi') : undefined;
};

/** Chinese input methods type full-width digits and letters. Each maps to one ASCII character, so offsets stay. */
const narrowed = (text: string): string =>
  text.replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0));

const blank = (text: string): string => '\n'.repeat(text.length);

/** Each distinct text once. Finds common forms and known names only, and does not look into images. */
export const findPersonalDetails = (text: string, known: KnownNames): PersonalDetail[] => {
  const found = new Map<string, PersonalDetail>();
  let rest = narrowed(text).replace(imageUrl, blank);
  for (const kind of detailKinds) {
    const names = kind === 'name' || kind === 'customer' ? namePattern(known[kind].map(narrowed)) : undefined;
    for (const pattern of [names, patterns[kind]])
      if (pattern)
        rest = rest.replace(pattern, (match: string, at: number) => {
          const written = text.slice(at, at + match.length);
          found.set(written, { kind, text: written });
          return blank(match);
        });
  }
  return [...found.values()];
};
