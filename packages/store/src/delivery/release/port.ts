/** `complete`: all bytes have arrived, and have the hash. */
export type ArtefactUpload = { received: number; complete: boolean };
