import type { Standing } from '@perennial/client/client';
import { trainingPages } from '@perennial/features/quality/training/messages';
import { useMessages } from '../../../i18n/hooks.ts';
import { TextLink } from '../../../parts/links.tsx';

/** A course that was never defined has records but no version, and no page. */
export const ItemLink = ({
  kind,
  item,
  title,
  revision,
}: Pick<Standing, 'kind' | 'item' | 'title' | 'revision'>) => {
  const s = useMessages(trainingPages);
  if (kind === 'reading')
    return (
      <TextLink to="/documents/$no" params={{ no: item }} size="sm" translate="no">
        {`${item} ${title}`}
      </TextLink>
    );
  return revision === undefined ? (
    <span translate="no">{item === 'signing' ? s('signingCourse') : title}</span>
  ) : (
    <TextLink to="/training/courses/$id" params={{ id: item }} size="sm" translate="no">
      {title}
    </TextLink>
  );
};
