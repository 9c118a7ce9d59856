import type { Mail } from '@perennial/channels/email/read';
import { confirmationThread, idHash, idHashIn } from '@perennial/channels/email/trace';

/**
 * A bounce of a confirmation code, or a reply to one, reaches the vendor's staff, who must not see the code. Returns such a
 * mail without it, and undefined for any other.
 */
export const withoutConfirmationCode = (tenant: string, mail: Mail): Mail | undefined => {
  const { references, bounce, text, files } = mail;
  const threads = [...references, ...(bounce?.returned.messageIds ?? [])].map(idHashIn);
  if (!threads.includes(idHash(`${tenant}/${confirmationThread}`))) return undefined;
  return {
    ...mail,
    // A bounce may quote the mail in any encoding.
    text: (bounce?.reason ?? text).replaceAll(/(?<!\d)\d{6}(?!\d)/g, '******'),
    files: files.filter(({ name }) => !name.toLowerCase().endsWith('.eml')),
  };
};
