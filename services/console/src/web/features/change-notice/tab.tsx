/** What customers were told of changes to come: since when they know, and from when on the change may begin. */
import { Badge } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { DataTable } from '../../parts/data-table.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { given } from '../../parts/form/fields.ts';
import { Instant } from '../../parts/instant.tsx';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { useWords } from '../../words/lang.tsx';
import { useSay } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { type Notice, noticesQuery, useAcknowledge } from '../fleet/queries.ts';
import { useMe } from '../identity/me.ts';
import { useNameOf } from '../register/directory.ts';

const said = words({
  no: ['编号', 'No.'],
  about: ['变更', 'Change'],
  customer: ['客户', 'Customer'],
  sent: ['预告时间', 'Told at'],
  start: ['最早开始', 'Begins no earlier than'],
  state: ['客户确认', 'Acknowledged'],
  silent: ['尚未确认', 'Not yet'],
  calledOff: ['变更已取消', 'Called off'],
  late: ['逾期未确认', 'Silent for too long'],
  acknowledge: ['确认知悉', 'Acknowledge'],
  note: ['备注', 'Note'],
  none: ['没有变更预告', 'No notices'],
  how: [
    '变更开始前，会在此预告受影响的客户。',
    'Before a change begins, the customers it concerns are told here.',
  ],
});

const Answer = ({ notice: { no, acknowledged, escalatedAt, calledOffAt } }: { notice: Notice }) => {
  const w = useWords(said);
  const { can } = useMe();
  const acknowledge = useAcknowledge(no);
  if (calledOffAt) return w.calledOff;
  if (acknowledged)
    return (
      <>
        {acknowledged.by} · <Instant at={acknowledged.at} />
      </>
    );
  return (
    <>
      <Badge size="sm" variant="light" color={escalatedAt ? 'orange' : 'gray'} tt="none" mr="xs">
        {escalatedAt ? w.late : w.silent}
      </Badge>
      {can('notice.acknowledge') ? (
        <DialogButton
          label={w.acknowledge}
          aria-label={`${w.acknowledge}: ${no}`}
          form={{
            fields: [{ kind: 'line', name: 'note', label: w.note, optional: true }],
            bodyOf: (values) => given(values, 'note'),
          }}
          send={acknowledge}
          changes={noticesQuery.queryKey}
        />
      ) : null}
    </>
  );
};

export const Notices = () => {
  const w = useWords(said);
  const say = useSay();
  const nameOf = useNameOf();
  const query = useQuery(noticesQuery);
  return (
    <DataTable
      query={query}
      keyOf={({ no }) => no}
      none={w.none}
      how={w.how}
      columns={[
        [w.no, ({ no }) => no],
        [
          w.about,
          ({ subject, title }) => (
            <>
              <SubjectLink type={subject.type} id={subject.id} /> {say(title)}
            </>
          ),
        ],
        [w.customer, ({ customer }) => nameOf('customers', customer)],
        [w.sent, ({ sentAt }) => <Instant at={sentAt} />],
        [w.start, ({ earliestStart }) => <Instant at={earliestStart} />],
        [w.state, (notice) => <Answer notice={notice} />],
      ]}
    />
  );
};
