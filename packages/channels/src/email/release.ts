/**
 * Frees a large buffer now. The garbage collector would let several mails pile up first. The buffer must not be used
 * again; a small one, or a view into the middle of another, is left alone.
 */
export const release = ({ buffer, byteOffset, length }: Uint8Array): void => {
  if (byteOffset === 0 && length >= 1024 * 1024 && buffer instanceof ArrayBuffer) buffer.transfer(0);
};
