/** The forms of a page behind a mailed link. */
import { DomUtils, parseDocument } from 'htmlparser2';

export type Form = {
  action: string | undefined;
  isMultipart: boolean;
  /** Hidden fields, and the boxes that must be ticked. */
  fixed: Record<string, string>;
  /** The names of its text areas and text fields. */
  texts: string[];
  /** The values of each group of radio buttons. */
  choices: Map<string, string[]>;
  /** As `name=value`. A button without a name is `=`. */
  buttons: string[];
};

export const formsIn = (html: string): Form[] =>
  DomUtils.getElementsByTagName('form', parseDocument(html)).map((form) => {
    const all = (tag: string): Record<string, string | undefined>[] =>
      DomUtils.getElementsByTagName(tag, form).map(({ attribs }) => attribs);
    const inputs = (type: string | undefined) => all('input').filter((one) => one.type === type);
    const boxes = inputs('checkbox').filter((one) => 'required' in one);
    const radios = Map.groupBy(inputs('radio'), ({ name = '' }) => name);
    return {
      action: form.attribs.action,
      isMultipart: form.attribs.enctype === 'multipart/form-data',
      fixed: Object.fromEntries(
        [...inputs('hidden'), ...boxes].map(({ name = '', value = '' }) => [name, value]),
      ),
      texts: [...all('textarea'), ...inputs(undefined)].map(({ name = '' }) => name),
      choices: new Map([...radios].map(([name, group]) => [name, group.map(({ value = '' }) => value)])),
      buttons: all('button').map(({ name = '', value = '' }) => `${name}=${value}`),
    };
  });
