/** The language and time zone in which a workflow describes itself in Temporal UI. */

export type Display = {
  locale: 'zh-CN' | 'en';
  /** UTC offsets in ms, each with the instant from which it applies, ascending. Workflow code has no time zone database. */
  offsets: [from: number, offsetMs: number][];
};

/** The defaults of the people register. Also applies to workflows that were started without a display. */
export const defaultDisplay: Display = { locale: 'zh-CN', offsets: [[0, 8 * 3_600_000]] };

export type Translate = (zh: string, en: string) => string;

export const translator =
  ({ locale }: Display = defaultDisplay): Translate =>
  (zh, en) =>
    locale === 'en' ? en : zh;

/** `2026-01-05 09:00:00 (UTC+08:00)` */
export const localTime = ({ offsets }: Display, at: number): string => {
  const [, offset = 0] = offsets.findLast(([from]) => from <= at) ?? offsets[0] ?? [];
  const wallTime = new Date(at + offset).toISOString().slice(0, 19).replace('T', ' ');
  return `${wallTime} (UTC${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset)).toISOString().slice(11, 16)})`;
};

/** Wave 0 is the rehearsal. */
export const waveName = (wave: number, display?: Display): string =>
  wave === 0
    ? translator(display)('预演', 'rehearsal')
    : translator(display)(`第 ${wave} 批`, `wave ${wave}`);

export const approvalNote = (display?: Display): string =>
  translator(display)(
    '此处无法签署。请在控制台使用密码和验证码，或通行密钥签署。',
    'You cannot sign here. Sign in the console, with a password and a code or with a passkey.',
  );

/** `summary` and the paragraphs of `details` are Markdown. */
export type Description = { no: string; summary: string; details?: string[] };

/**
 * Start options that describe a workflow. Temporal drops the static summary and details at continue-as-new but keeps the
 * memo, so the memo holds a copy. Tickets and quarterly reports start without a memo and take the display as input: an
 * encrypted memo makes `describe()` and `list()` fail in a client that has no key.
 */
export const describedAs = ({ no, summary, details }: Description, display: Display = defaultDisplay) => {
  const text = details?.join('\n\n');
  return {
    staticSummary: summary,
    ...(text === undefined ? {} : { staticDetails: text }),
    memo: { no, summary, ...(text === undefined ? {} : { details: text }), display },
  };
};
