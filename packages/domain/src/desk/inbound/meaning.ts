/** The one place that decides whether a person has to read a message. In doubt, somebody does. */
import type { MessageAttachment } from '../ticket/message/rules.ts';
import { isCourtesy } from './read-text.ts';
import type { InboundDraft } from './rules.ts';
import { withoutSignature } from './signature.ts';

/** What a mail program wrote at the press of a button. `subject` is that of the recalled mail. */
export type ButtonPress =
  | { kind: 'reaction'; sign: string }
  | { kind: 'recall'; subject: string }
  | { kind: 'meetingReply'; isAccepted: boolean };

const recallSubject = /^(?:recall|撤回|召回|回收) ?: ?(.+)$/i;
const recallText =
  /^.{1,100}(?: would like to recall the message,? ?|(?:将|將|希望|想要?)(?:撤回|召回|回收)(?:邮件|郵件|訊息)[,: ]*)["“「](.*)["”」][.。]?$/i;

const reacted =
  'reacted (?:to your message|via gmail)|(?:已?对[你您]的(?:消息|邮件)[做作]出了?(?:反应|回应)|回应了[你您]的(?:消息|邮件)|已?通过 ?gmail ?(?:[做作]出了?)?回应了?)';
const outlookReaction = new RegExp(`^\\[([^\\]]{1,20})\\][ |]*.{1,100}?(?:${reacted})[ :.。|]*$`, 'i');
const markedReaction = new RegExp(`^(\\p{RGI_Emoji})(?: .{1,100}?(?:${reacted})[.。]?)?$`, 'iv');
/** These are complaints. */
const unhappy = /sad|surprised|thumbs ?down|悲伤|难过|伤心|惊讶|[👎😢😭😞😟🙁☹😠😡🤬😕🤔❓❌😮😱]/iu;

const invitationText =
  /^(?:.{1,100}(?: has (?:accepted|declined|tentatively accepted) this invitation|已(?:接受|拒绝|暂定接受)此邀请)[.。]?(?: |$)|$)/i;

/** `own` is the text above its quote. */
export const buttonPressOf = (
  { channel, subject: given = '', button, attachments }: InboundDraft,
  own: string,
): ButtonPress | undefined => {
  if (channel !== 'email') return undefined;
  const plain = (text: string): string => text.slice(0, 2_000).normalize('NFKC').replace(/\s+/g, ' ').trim();
  const [subject, text] = [plain(given), plain(own)];
  if (button === 'meetingReply')
    return invitationText.test(text) && attachments.length <= 2
      ? { kind: 'meetingReply', isAccepted: /^(?:accepted|已?接受)/i.test(subject) }
      : undefined;
  if (attachments.length > 0) return undefined;
  if (recallSubject.test(subject) && recallText.test(text))
    return { kind: 'recall', subject: given.replace(/^[^:：]*[:：]\s*/, '') };
  const [, sign] = (button === 'reaction' ? markedReaction : outlookReaction).exec(text) ?? [];
  return sign && !unhappy.test(sign) ? { kind: 'reaction', sign } : undefined;
};

/** A screenshot is seldom this small. */
const maxLogoBytes = 50_000;

/** Where the text shows a picture: `[logo.png]`, or as Outlook and Gmail write it in their text parts. */
const pictureMarks = /\[(?:cid:|image: )?([^\]@\n]{1,120})(?:@[^\]\n]{1,120})?\]/g;
const picturesIn = (text: string): string[] =>
  Array.from(text.matchAll(pictureMarks), ([, name = '']) => name);

export type Written = {
  /** What the message adds, without the signature. */
  words: string;
  /** The pictures of a signature or a quote do not count. */
  hasFiles: boolean;
  isThanks: boolean;
};

/** `added`: the subject and the lines that the ticket does not have yet. `names` are the sender's. */
export const writtenIn = (
  { text, quoted = '', attachments }: Pick<InboundDraft, 'text' | 'quoted' | 'attachments'>,
  added: { subject: string; added: string },
  names: readonly (string | undefined)[],
): Written => {
  const words = withoutSignature(added.added, names);
  const [shown, meant] = [picturesIn(`${text}\n${quoted}`), picturesIn(words)];
  const isLogo = ({ name, type, bytes }: MessageAttachment): boolean =>
    type.startsWith('image/') && bytes <= maxLogoBytes && shown.includes(name) && !meant.includes(name);
  const hasFiles = !attachments.every(isLogo);
  return { words, hasFiles, isThanks: !hasFiles && isCourtesy(`${added.subject} ${words}`) };
};
