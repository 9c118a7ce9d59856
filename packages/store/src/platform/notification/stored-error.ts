import { asText, type Text, trusted } from '@perennial/messages/message';

/** A delivery's error as it is stored. It loses its code if it is truncated. */
export const storedError = (error: Text | string): Text => {
  const text = asText(error);
  return trusted({ ...text, message: text.message.slice(0, 2000) });
};
