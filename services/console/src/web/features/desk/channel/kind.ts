import type { Channel } from '@perennial/client/client';
import type { ReactNode } from 'react';
import type { Field } from '../../../parts/form/fields.ts';

export type { Channel };

/** How the console presents one kind of channel. */
export type KindView = {
  label: string;
  /** One sentence on what it does. */
  about: string;
  /** Named `settings.…` or `credentials.…`. A `slot` finds the channel's id in `values.id`. */
  fields: (channel: { tenant: string; exists: boolean }) => Field[];
  /** The main setting, such as a mailbox's address. */
  summary?: (channel: Channel) => string;
  /** More buttons, or URLs to copy, on the channel's card. */
  extra?: (channel: Channel) => ReactNode;
};
