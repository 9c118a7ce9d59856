/** The text and files of a WeChat message, including those inside a forwarded chat history. */
import { oneLine } from '@perennial/domain/text/rules';
import { minuteText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { z } from 'zod';

export type KfMedia = { type: string; mediaId: string };

export type KfContent = {
  /** A part that cannot be shown, such as a mini program, appears as its type in brackets. */
  text: string;
  media: KfMedia[];
  /** Whether every part could be read. */
  isComplete: boolean;
};

/** One odd field must not make the whole page unreadable. */
export const lenient = <T extends z.ZodType>(schema: T) => schema.optional().catch(undefined);
const text = lenient(z.string());
const media = lenient(z.object({ media_id: z.string() }));

const entrySchema = z.object({
  sender_name: text,
  send_time: lenient(
    z
      .number()
      .min(1)
      .max(2 ** 32),
  ),
  msgtype: text,
  msg_content: z.unknown().optional(),
});

const contentSchema = z.object({
  msgtype: text,
  text: lenient(z.object({ content: z.string() })),
  image: media,
  voice: media,
  video: media,
  file: media,
  link: lenient(z.object({ title: text, url: text })),
  location: lenient(z.object({ name: text, address: text })),
  merged_msg: lenient(z.object({ title: text, item: z.array(entrySchema.catch({})).min(1) })),
});

const maxDepth = 5;

/** An entry holds its message as JSON text. Returns undefined if that is damaged. */
const parseEntry = (content: unknown): unknown => {
  try {
    return typeof content === 'string' ? JSON.parse(content) : content;
  } catch {
    return undefined;
  }
};

const entryOf = (entry: z.infer<typeof entrySchema>, depth: number): KfContent => {
  const { sender_name: name = '?', send_time: seconds, msgtype, msg_content } = entry;
  const content = kfContent(parseEntry(msg_content), msgtype, depth + 1);
  const time = seconds ? ` (${minuteText(seconds * 1000, defaultTimeZone)})` : '';
  const body = content.text || `[${content.media[0]?.type}]`;
  return { ...content, text: `${oneLine(name, 100)}${time}: ${body.replaceAll('\n', '\n  ')}` };
};

export const kfContent = (message: unknown, givenType = 'unknown', depth = 0): KfContent => {
  const content = contentSchema.safeParse(message).data ?? {};
  const { msgtype: type = givenType, merged_msg: history } = content;
  if (history && depth < maxDepth) {
    const entries = history.item.map((entry) => entryOf(entry, depth));
    return {
      text: [history.title, ...entries.map((entry) => entry.text)].filter(Boolean).join('\n'),
      media: entries.flatMap((entry) => entry.media),
      isComplete: entries.every((entry) => entry.isComplete),
    };
  }
  const words = Object.values(content.text ?? content.link ?? content.location ?? {}).filter(Boolean);
  if (words.length > 0) return { text: words.join('\n'), media: [], isComplete: true };
  const mediaId = (content.image ?? content.file ?? content.voice ?? content.video)?.media_id;
  if (mediaId) return { text: '', media: [{ type, mediaId }], isComplete: true };
  return { text: `[${type}]`, media: [], isComplete: false };
};
