/** No vendor, and ids for names. */
export const noLetterhead = { issuer: {}, nameOf: (_kind, id) => id };
