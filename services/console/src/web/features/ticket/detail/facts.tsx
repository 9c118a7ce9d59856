/** What the ticket is about: where, who, and what it takes of the contract. */
import { Anchor, Stack } from '@mantine/core';
import { serviceNames } from '@perennial/domain/entitlement/service-names';
import { Facts } from '../../../parts/facts.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { useWords } from '../../../words/lang.tsx';
import { useSay } from '../../../words/names.ts';
import { words } from '../../../words/words.ts';
import { useAmount } from '../../entitlement/amount.ts';
import { useNameOf } from '../../register/directory.ts';
import type { Ticket } from '../queries.ts';
import { useNamesOn } from './names.ts';

const said = words({
  site: ['站点', 'Site'],
  module: ['模块', 'Module'],
  requester: ['报告人', 'Requester'],
  assignee: ['负责人', 'Assignee'],
  group: ['维护组', 'Group'],
  contract: ['合同', 'Contract'],
  opened: ['开单时间', 'Opened'],
  version: ['版本', 'Version'],
  entitlement: ['占用服务额度', 'Drawn from the contract'],
  drawn: [(what: string) => `${what}（已用）`, (what: string) => `${what} (used)`],
  reserved: [(what: string) => `${what}（预留）`, (what: string) => `${what} (set aside)`],
  billed: [(what: string) => `另计费 ${what}`, (what: string) => `${what} billed on top`],
  temporal: ['在 Temporal 中查看流程', 'The workflow in Temporal UI'],
});

const Drawn = ({ entitlement }: { entitlement: NonNullable<Ticket['entitlement']> }) => {
  const w = useWords(said);
  const say = useSay();
  const amount = useAmount();
  const { service, unit, period, reserved, drawn, billed } = entitlement;
  const parts = [
    drawn === undefined ? w.reserved(amount(reserved, unit)) : w.drawn(amount(drawn, unit)),
    billed && w.billed(amount(billed.units, unit)),
  ];
  return [say(serviceNames[service]), period, ...parts].filter(Boolean).join(' · ');
};

export const FactTable = ({ ticket }: { ticket: Ticket }) => {
  const w = useWords(said);
  const nameOf = useNameOf();
  const nameOn = useNamesOn(ticket.no);
  const { context, requester, contract, links, entitlement } = ticket;
  return (
    <Stack gap="xs">
      <Facts
        rows={[
          [w.site, context.siteName],
          [w.module, nameOf('modules', ticket.module)],
          [w.version, context.installedVersion],
          [w.requester, requester.name],
          [w.assignee, ticket.assignee && nameOn('people', ticket.assignee)],
          [w.group, ticket.group && nameOn('groups', ticket.group)],
          [w.contract, <SubjectLink key="contract" type="contract" id={contract.id} />],
          [w.entitlement, entitlement && <Drawn key="drawn" entitlement={entitlement} />],
          [w.opened, <Instant key="opened" at={ticket.openedAt} />],
        ]}
      />
      {links.temporal ? (
        <Anchor size="sm" href={links.temporal} target="_blank" rel="noreferrer">
          {w.temporal}
        </Anchor>
      ) : null}
    </Stack>
  );
};
