import type { RecordEntry, SearchHit } from '@perennial/client/client';
import { clausesOf } from '@perennial/domain/platform/search/query';
import { matcherOf } from '@perennial/domain/platform/search/snippet';
import { IconBook2, IconTicket } from '@tabler/icons-react';
import { Fragment, useMemo } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { captionOf, KindIcon } from '../../../parts/entry.tsx';
import classes from './search.module.css';

/** Marks the query's matches in a text. */
export const Highlighted = ({ text, query }: { text: string; query: string }) => {
  const ranges = useMemo(() => matcherOf(clausesOf(query)).ranges(text), [text, query]);
  return (
    <>
      {ranges.map(({ from, to }, i) => (
        <Fragment key={from}>
          {text.slice(ranges[i - 1]?.to, from)}
          <mark className={classes.mark}>{text.slice(from, to)}</mark>
        </Fragment>
      ))}
      {text.slice(ranges.at(-1)?.to)}
    </>
  );
};

/** The content of one result, in the palette and on the results page. */
export const Hit = ({
  hit: { kind, no, title, snippet, matches = [] },
  query,
}: {
  hit: SearchHit;
  query: string;
}) => {
  const t = useT();
  const marked = [...matches, query].join(' ');
  const Icon = kind === 'ticket' ? IconTicket : IconBook2;
  return (
    <span className={classes.hit}>
      <Icon
        size={18}
        stroke={1.75}
        className={classes.icon}
        role="img"
        aria-label={t(`search.kind.${kind}`)}
      />
      <span className={classes.title} translate="no">
        <Highlighted text={title} query={marked} />
      </span>
      <span className={classes.no}>{no}</span>
      {snippet === '' ? null : (
        <span className={classes.snippet} translate="no">
          <Highlighted text={snippet} query={marked} />
        </span>
      )}
    </span>
  );
};

export const EntryHit = ({ entry, query }: { entry: RecordEntry; query: string }) => (
  <span className={classes.hit} translate="no">
    <KindIcon kind={entry.kind} />
    <span className={classes.title}>
      <Highlighted text={entry.title} query={query} />
    </span>
    <span className={classes.no}>
      {[useNameOf()('customers', entry.customer), captionOf(entry)].filter(Boolean).join(' · ')}
    </span>
  </span>
);
