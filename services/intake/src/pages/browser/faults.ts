/** Explains an error by its code. An error without a text of its own keeps the service's message. */
import { type Lang, messages } from './messages.ts';

type Failure = {
  code: string;
  message: string;
  requestId?: string;
  faults: readonly { code: string; message: string }[];
};

export const explain = (lang: Lang, { code, faults, message, requestId }: Failure): string => {
  const texts: Readonly<Record<string, string>> = messages[lang];
  const text = texts[`error.${faults[0]?.code}`] || texts[`error.${code}`] || faults[0]?.message || message;
  return code === 'internal' && requestId ? `${text} (${requestId})` : text || messages[lang].failed;
};
