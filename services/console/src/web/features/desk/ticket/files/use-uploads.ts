/** Uploads files that are chosen, pasted or dropped. */
import { type MessageAttachment, maxAttachments } from '@perennial/domain/desk/ticket/message/rules';
import { secondText } from '@perennial/messages/format/time';
import { type ClipboardEvent, type DragEvent, useState } from 'react';
import { api } from '../../../../api/client.ts';
import { userZone } from '../../../../api/user-time.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { errorText } from '../../../../parts/state.tsx';

const maxMegabytes = 25;

/** Previews by hash. A customer can download a file only once it is on a ticket, so these come from the browser. */
export const localPreviews = new Map<string, string>();

export const isImage = (type: string): boolean => /^image\/(png|jpeg|gif|webp|bmp|avif)$/.test(type);

export const withFile = (
  files: readonly MessageAttachment[],
  file: MessageAttachment,
): MessageAttachment[] => [...files.filter(({ sha256 }) => sha256 !== file.sha256), file];

const upload = async (file: File, name: string): Promise<MessageAttachment> => {
  const headers = { 'Content-Type': 'application/octet-stream' };
  const { sha256, type, bytes } = await api.post('/v1/attachments', { query: { name }, body: file, headers });
  if (isImage(type) && !localPreviews.has(sha256)) localPreviews.set(sha256, URL.createObjectURL(file));
  return { sha256, name, type, bytes };
};

/** Browsers call every pasted screenshot `image.png`. */
const nameOf = ({ name }: File): string =>
  name === 'image.png'
    ? `screenshot-${secondText(Date.now(), userZone()).replace(/[-:]/g, '').replace(' ', '-')}.png`
    : name.slice(-200);

export type Uploads = ReturnType<typeof useUploads>;

/** `attached`: how many files there are already. `target` goes on the element that takes pasted and dropped files. */
export const useUploads = (attached: number, onUploaded: (file: MessageAttachment) => void) => {
  const t = useT();
  const [pending, setPending] = useState(0);
  const [errors, setErrors] = useState<string[]>([]);
  const [isOver, setOver] = useState(false);
  const addOne = async (file: File): Promise<void> => {
    const name = nameOf(file);
    const fail = (cause: string): void => setErrors((all) => [...all, t('files.failed', { name, cause })]);
    if (file.size === 0) return fail(t('files.empty'));
    if (file.size > maxMegabytes * 1024 * 1024) return fail(t('files.tooLarge', { max: maxMegabytes }));
    setPending((n) => n + 1);
    await upload(file, name).then(onUploaded, (error: unknown) => fail(errorText(error, t)));
    setPending((n) => n - 1);
  };
  const add = (files: readonly File[]): void => {
    const room = Math.max(0, maxAttachments - attached - pending);
    setErrors(files.length > room ? [t('files.tooMany', { max: maxAttachments })] : []);
    for (const file of files.slice(0, room)) void addOne(file);
  };
  const target = {
    'data-dropping': isOver || undefined,
    'onPaste': (event: ClipboardEvent): void => {
      const { files, types } = event.clipboardData;
      // Excel and Word put a picture of the copied text beside the text.
      if (files.length === 0 || (types.includes('text/plain') && types.includes('text/html'))) return;
      event.preventDefault();
      add([...files]);
    },
    'onDragOver': (event: DragEvent): void => {
      if (!event.dataTransfer.types.includes('Files')) return;
      event.preventDefault();
      setOver(true);
    },
    'onDragLeave': (): void => setOver(false),
    'onDrop': (event: DragEvent): void => {
      setOver(false);
      if (event.dataTransfer.files.length === 0) return;
      event.preventDefault();
      add([...event.dataTransfer.files]);
    },
  };
  return { add, pending, errors, target };
};
