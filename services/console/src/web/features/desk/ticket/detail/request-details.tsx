/** The ticket's request type and custom fields. */

import { automationPages } from '@perennial/features/desk/automation/messages';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../../api/me.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { type Fact, Facts } from '../../../../parts/facts.tsx';
import { customInputs, customValues, typeChoices } from '../../../../parts/form/custom-fields.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../../parts/form/fields.ts';
import { requestTypesQuery } from '../../automation/index.ts';
import { type TicketDetail, useTicketCommand } from '../queries.ts';
import { Section } from './section.tsx';

export const RequestDetails = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const { requestType, fields = {}, fieldLabels = {} } = ticket;
  const mayEdit = useMe().can('command:set-fields') && !ticket.milestones.archivedAt;
  const { data = [] } = useQuery({ ...requestTypesQuery, enabled: mayEdit });
  const { mutateAsync } = useTicketCommand(ticket.no);
  const types = mayEdit ? data.filter(({ no, active }) => active || no === requestType?.no) : [];
  if (!requestType && !ticket.fields && types.length === 0) return null;
  const rows = Object.entries(fields).map(([key, text]): Fact => [fieldLabels[key] ?? key, text]);
  const typeField: Field = {
    kind: 'pick',
    name: 'requestType',
    label: s('type.one'),
    choices: typeChoices(types),
    initially: requestType?.no,
  };
  return (
    <Section title={s('field.section')}>
      <div translate="no">
        <Facts rows={[[s('type.one'), requestType?.name], ...rows]} />
      </div>
      {types.length > 0 ? (
        <DialogButton
          w="fit-content"
          label={s('field.edit')}
          submit={t('savedReply.save')}
          form={{
            fields: [typeField, ...customInputs(types, fields)],
            bodyOf: (values) => customValues(types, values) ?? {},
          }}
          edits={`ticket/${ticket.no}`}
          send={(body, key, ifMatch) => mutateAsync({ ifMatch, command: 'set-fields', body, key })}
          changes={['ticket']}
        />
      ) : null}
    </Section>
  );
};
