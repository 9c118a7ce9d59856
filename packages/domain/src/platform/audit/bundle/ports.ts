/** What the parts of the bundle verifier share. */

export type Violation = { what: string; why: string };

/** Bytes of a file of the bundle, by its path in it; undefined when there is none. */
export type ReadFile = (path: string) => Uint8Array | undefined;
