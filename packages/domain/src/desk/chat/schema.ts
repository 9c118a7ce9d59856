import { z } from 'zod';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { withoutControls } from '../../text/rules.ts';
import { maxAttachments } from '../ticket/message/rules.ts';
import { chatLimits } from './rules.ts';

const attachment = closed({
  sha256: z.string().regex(/^[0-9a-f]{64}$/, rule('attachment.hashFormat')),
  name: text(200).transform(withoutControls),
});

export const chatMessage = closed({
  text: text(chatLimits.characters).transform(withoutControls).optional(),
  attachments: z
    .array(attachment)
    .min(1)
    .max(maxAttachments)
    .optional()
    .describe('Uploaded files, with or without `text`'),
  choice: text(120).optional().describe('The id of one of the chat’s `choices`'),
}).refine(
  ({ text, attachments, choice }) => ((text ?? attachments) === undefined) !== (choice === undefined),
  {
    path: ['text'],
    ...rule('chat.textOrChoice'),
  },
);

const optional = <S extends z.ZodType>(schema: S) =>
  z.preprocess((value) => (value === null || value === '' ? undefined : value), schema.optional());

/** The claims of the token that an ERP signs for the widget. The customer is the channel's, never a claim. */
export const widgetClaims = z.object({
  sub: z.union([text(100), z.int().transform(String)]),
  name: text(100),
  email: optional(z.email().max(254)),
  phone: optional(text(40)),
  site: optional(text(64)),
  module: optional(text(64)),
  screen: optional(text(200)),
  locale: optional(text(35)),
});
export type WidgetClaims = z.infer<typeof widgetClaims>;
