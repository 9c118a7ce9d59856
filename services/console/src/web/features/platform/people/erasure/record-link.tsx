import { TextLink } from '../../../../parts/links.tsx';

/** A record such as `ticket/T-1001`. Its page opens in a new tab, so that the list keeps its ticks. */
export const RecordLink = ({ record }: { record: string }) => {
  const [type, id = ''] = record.split('/');
  const link = { size: 'sm', target: '_blank', children: id };
  if (type === 'ticket') return <TextLink to="/tickets/$no" params={{ no: id }} {...link} />;
  if (type === 'article') return <TextLink to="/knowledge/$no" params={{ no: id }} {...link} />;
  if (type === 'customers') return <TextLink to="/customers/$id" params={{ id }} {...link} />;
  return <code>{record}</code>;
};
