import { z } from 'zod';

/** A strict object. Its issues carry the known field names, so that `faultsOf` can suggest one for an unknown field. */
export const closed = <S extends z.core.$ZodLooseShape>(shape: S) =>
  z.strictObject(shape, { error: (issue) => void Object.assign(issue, { known: Object.keys(shape) }) });
