/** One period in which an alert fired, identified by site, fingerprint and start. Times are epoch ms. */
export type AlertEpisode = {
  site: string;
  fingerprint: string;
  startedAt: number;
  /** The `alertname` label. */
  name: string;
  /** The key of its priority. */
  priority: string;
  /** Its ticket. */
  no: string;
  /** The ticket collects a storm. */
  folded: boolean;
  /** It opened its ticket, which does not have the note with its labels yet. */
  noteDue?: true;
  receivedAt: number;
  endedAt?: number;
};
