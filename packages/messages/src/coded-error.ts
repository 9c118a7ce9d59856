import { asText, messageOf, type Text } from './plain.ts';

/** An error whose message may become a finding or a reason, and so keeps its code. */
export class CodedError extends Error {
  readonly text: Text;

  constructor(text: Text | string, options?: ErrorOptions) {
    super(asText(text).message, options);
    this.text = messageOf(asText(text));
  }
}

/** The message of anything thrown. It has no code if it was edited afterwards, as to remove a secret. */
export const errorText = (error: unknown): Text => {
  if (!(error instanceof Error)) return { message: String(error) };
  const { message, text }: Error & { text?: Text } = error;
  return text?.message === message ? messageOf(text) : { message };
};
