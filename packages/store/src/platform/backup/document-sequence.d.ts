/** The driver's only way to send BSON that is already encoded. Not in its published types; the backup tests cover it. */
declare module 'mongodb/lib/cmap/commands.js' {
  export class DocumentSequence {
    constructor(field: string);
    push(document: object, bson: Uint8Array): number;
  }
}
