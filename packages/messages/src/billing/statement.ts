/** What a signer agrees to. A statement is stored with its approval, so rewording one does not affect past signatures. */
import { statement as en } from '../en/report/statement.ts';
import { defineMessages, type Locale, type Translate } from '../translate.ts';
import { statement as zhCN } from '../zh-CN/report/statement.ts';

const messages = defineMessages(en, zhCN);

/** Both languages are signed together. */
export const statementOf = (
  textOf: (t: Translate<typeof en>, locale: Locale) => string,
): Record<Locale, string> => ({
  'zh-CN': textOf(messages('zh-CN'), 'zh-CN'),
  'en': textOf(messages('en'), 'en'),
});
