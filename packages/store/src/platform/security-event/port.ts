import type { SecurityDetail, SecurityKind } from '@perennial/domain/platform/security-event/rules';

export type SecurityDraft = {
  kind: SecurityKind;
  /** Id of the person or key it is about, where that is not the actor of the scope. */
  about?: string;
  /** No name, address or sentence: such values are stored as `withheld`. */
  detail?: SecurityDetail;
  /** Gathers what belongs together within an hour into one event, for what may come in floods. */
  gather?: { by: string; occurrences: number };
};
