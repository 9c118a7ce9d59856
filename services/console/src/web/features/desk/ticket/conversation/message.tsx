import { Badge } from '@mantine/core';
import { IconLock } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import { useT } from '../../../../i18n/hooks.ts';
import type { Fact } from '../../../../parts/facts.tsx';
import { When } from '../../../../parts/instant.tsx';
import { Avatar } from '../avatar.tsx';
import { icon } from '../look.ts';
import classes from './conversation.module.css';

type Props = {
  author: string;
  /** What kind of message it is, or how it arrived. */
  caption?: string | undefined;
  at: string;
  isUnverified?: boolean | undefined;
  tone: 'requester' | 'staff' | 'internal';
  children: ReactNode;
  footer?: ReactNode;
};

export const Message = ({ author, caption, at, tone, isUnverified, children, footer }: Props) => {
  const t = useT();
  return (
    <li>
      <Avatar name={author} />
      <article className={classes.card} data-tone={tone}>
        <div className={classes.head}>
          <b translate="no">{author}</b>
          {caption ? <span>{caption}</span> : null}
          {tone === 'internal' ? (
            <Badge size="sm" variant="light" color="yellow" leftSection={<IconLock {...icon} size={12} />}>
              {t('timeline.internal')}
            </Badge>
          ) : null}
          {isUnverified ? (
            <Badge size="sm" variant="light" color="orange">
              {t('inbound.unverified')}
            </Badge>
          ) : null}
          <When at={at} />
        </div>
        {children}
        {footer}
      </article>
    </li>
  );
};

/** Rows without a value are left out. */
export const Details = ({ rows }: { rows: readonly Fact[] }) => {
  const shown = rows.filter(([, value]) => value);
  return shown.length === 0 ? null : (
    <dl className={classes.details}>
      {shown.flatMap(([name, value], i) => [
        // biome-ignore lint/suspicious/noArrayIndexKey: names repeat, and the rows of an event never change
        <dt key={`name ${i}`}>{name}</dt>,
        // biome-ignore lint/suspicious/noArrayIndexKey: as above
        <dd key={`value ${i}`}>{value}</dd>,
      ])}
    </dl>
  );
};
