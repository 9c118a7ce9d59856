/**
 * Messages for workflow code and for the domain's `rules.ts` modules, which it imports. The ICU formatter must stay out
 * of the workflow sandbox, so the texts in `en/rules/` use nothing but `{name}` placeholders.
 */
import type { GetICUArgs } from '@schummar/icu-type-parser';
import { rules } from './en/rules/index.ts';
import type { Catalogue, Locale } from './translate.ts';

/** A parameter may be another message, or a list. */
export type Param = string | number | Text | readonly (string | number | Text)[];
export type MessageParams = { readonly [name: string]: Param };

/** An error or finding: its code and parameters, and their English rendering for logs and the audit trail. */
export type Message = { message: string; messageCode: string; messageParams?: MessageParams };

/** A message that may lack a code: one stored by an earlier release, or the output of another system. */
export type Text = Pick<Message, 'message'> & Partial<Message>;

/** A finding with its remedy. Like `message`, `remedy` is the English rendering of its code and parameters. */
export type Advice = Text & { remedy: string; remedyCode?: string; remedyParams?: MessageParams };

type ParamsOf<Template extends string> = GetICUArgs<
  Template,
  { ICUArgument: Param; ICUNumberArgument: number; ICUDateArgument: number }
>;

/** The arguments after a message's code. A missing or unknown parameter is a compile error. */
export type ArgsOf<Template extends string> = keyof ParamsOf<Template> extends never
  ? []
  : [ParamsOf<Template>];

export type Msg<English extends Catalogue> = <Code extends keyof English & string>(
  code: Code,
  ...params: ArgsOf<English[Code]>
) => Message;

/** Sentences follow each other, and names and phrases are separated by commas, except in `{onePerLine}` and `{clauses}`. */
export const joined = (name: string, parts: readonly string[], locale: Locale = 'en'): string => {
  if (name === 'onePerLine') return parts.join('\n');
  if (name === 'clauses') return parts.join(locale === 'en' ? '; ' : '；');
  const separator = (part: string): string => {
    if (/[。？]$/.test(part)) return '';
    if (/[.?]$/.test(part)) return ' ';
    return locale === 'en' ? ', ' : '、';
  };
  return parts.map((part, i) => (i < parts.length - 1 ? part + separator(part) : part)).join('');
};

const inEnglish = (name: string, param: Param): string | number => {
  if (typeof param !== 'object') return param;
  return 'message' in param
    ? param.message
    : joined(
        name,
        param.map((one) => String(inEnglish(name, one))),
      );
};

export const messagesOf =
  <English extends Catalogue>(
    catalogue: English,
    fill: (template: string, values: Record<string, string | number>) => string,
  ): Msg<English> =>
  (messageCode, ...[params]) => {
    const messageParams = params as MessageParams | undefined;
    const values = Object.entries(messageParams ?? {}).map(([name, param]) => [name, inEnglish(name, param)]);
    const message = fill(catalogue[messageCode] ?? messageCode, Object.fromEntries(values)).trim();
    return { message, messageCode, ...(messageParams && { messageParams }) };
  };

export const msg: Msg<typeof rules> = messagesOf(rules, (template, values) =>
  template.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(values[name])),
);

/** The English text alone, for a field that has no place for a code. */
export const english = <Code extends keyof typeof rules>(
  code: Code,
  ...params: ArgsOf<(typeof rules)[Code]>
): string => msg(code, ...params).message;

/** The message fields of an object that has others too, such as a finding. */
export const messageOf = <T extends Text>({ message, messageCode, messageParams }: T) =>
  ({
    message,
    ...(messageCode && { messageCode }),
    ...(messageParams && { messageParams }),
  }) as T extends Message ? Message : Text;

/** A record's English `Field`, with the code and parameters that it was rendered from. Older records have neither. */
export type Coded<Field extends string> = Record<Field, string> &
  Partial<Record<`${Field}Code`, string> & Record<`${Field}Params`, MessageParams>>;

export const toField = <Field extends string>(field: Field, text: Text): Coded<Field> =>
  ({
    [field]: text.message,
    ...(text.messageCode && { [`${field}Code`]: text.messageCode }),
    ...(text.messageParams && { [`${field}Params`]: text.messageParams }),
  }) as Coded<Field>;

export const fromField = <Field extends string>(field: Field, owner: Coded<NoInfer<Field>>): Text => {
  const {
    [field]: message,
    [`${field}Code`]: messageCode,
    [`${field}Params`]: messageParams,
  } = owner as Record<string, unknown>;
  return messageOf({ message, messageCode, messageParams } as Text);
};

/** A copy that has only the English of `field`. */
export const withoutCode = <Field extends string, Owner extends Partial<Coded<Field>>>(
  field: Field,
  owner: Owner,
): Owner =>
  Object.fromEntries(
    Object.entries(owner).filter(([name]) => name !== `${field}Code` && name !== `${field}Params`),
  ) as Owner;

/** A string is text from outside the catalogue, such as another system's output. */
export const asText = (text: Text | string): Text => (typeof text === 'string' ? { message: text } : text);

/** The reverse, for a parameter that older records have as a string. */
export const asParam = (text: Text): Text | string => (text.messageCode === undefined ? text.message : text);

/** `name: cause`. Unlike `msg`, it does not trim the cause. */
export const labelled = (name: string, cause: Text): Message => ({
  ...msg('list.labelled', { name, cause: messageOf(cause) }),
  message: `${name}: ${cause.message}`,
});

/** Joins texts with semicolons, without trimming them. */
export const clauses = (texts: readonly Text[]): Text =>
  texts.length === 1 && texts[0]
    ? texts[0]
    : {
        ...msg('list.clauses', { clauses: texts }),
        message: joined(
          'clauses',
          texts.map(({ message }) => message),
        ),
      };

/** A record with lists of English sentences keeps their codes in `messages`. */
export const messagesFor = (texts: readonly Text[]): { messages?: Text[] } => {
  const messages = texts.filter(({ messageCode }) => messageCode !== undefined);
  return messages.length > 0 ? { messages } : {};
};

/** Each sentence of such a list, with its code if it has one. */
export const textsOf = (lines: readonly string[], messages: readonly Text[] = []): Text[] =>
  lines.map((line) => messages.find(({ message }) => message === line) ?? { message: line });

export const asEvidence = (text: Text): Coded<'evidence'> => toField('evidence', text);

/** The text of a check's result or a finding. */
export const evidenceIn = (owner: Coded<'evidence'>): Text => fromField('evidence', owner);

/** A finding's evidence as a blocker's reason. */
export const asReason = (finding: Coded<'evidence'>): Coded<'reason'> =>
  toField('reason', evidenceIn(finding));
