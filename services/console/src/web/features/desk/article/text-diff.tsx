import { useMemo } from 'react';
import classes from './article.module.css';
import { differences } from './differences.ts';

const tags = { same: 'span', added: 'ins', removed: 'del' } as const;

export const TextDiff = ({ before, after }: { before: string; after: string }) => {
  const parts = useMemo(() => differences(before, after), [before, after]);
  return (
    <div className={classes.diff} translate="no">
      {parts.map(({ kind, text }, i) => {
        const Tag = tags[kind];
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no identity but their order
        return <Tag key={i}>{text}</Tag>;
      })}
    </div>
  );
};
