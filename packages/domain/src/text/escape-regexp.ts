/**
 * Returns a pattern that matches `text` literally, outside a character class.
 * `RegExp.escape` is not used: older browsers lack it, and MongoDB rejects its `\uXXXX` escapes.
 */
export const escapeRegExp = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
