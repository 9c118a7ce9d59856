/** Change freezes: the periods in which no site is upgraded. */
import { Stack, Text } from '@mantine/core';
import type { RegisterRow } from '@perennial/domain/customers/register/schema';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { localName } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';
import { useLocalized, useMessages } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given, type Values } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { calendarsQuery } from '../../contracts/calendar/index.ts';
import { type Description, RegisterList, useRegisterContext } from '../../customers/register/index.ts';

const optional = true;
const half = true;

const isSpan = (values: Values): boolean => values['when.kind'] === 'span';
const recurs = (values: Values): boolean => !isSpan(values);
const hasTimes = (values: Values): boolean => isSpan(values) && values.timed === 'true';
const hasDates = (values: Values): boolean => isSpan(values) && values.timed !== 'true';

const useFreezes = (): Description<'freezes'> => {
  const { t, s, nameOf, locale } = useRegisterContext();
  const d = useMessages(deliveryMessages);
  const localized = useLocalized();
  const instant = useInstant();
  const calendars = (useQuery(calendarsQuery).data?.items ?? []).map((one) => ({
    value: one.id,
    label: localName(one, locale),
  }));
  const periodOf = ({ when }: RegisterRow<'freezes'>): string => {
    if (when.kind === 'span')
      return [when.from, when.to].map((at) => (at.includes('T') ? instant(at) : at)).join(' – ');
    const { before, after } = when;
    return when.kind === 'holidays'
      ? d('freeze.holidays', { before, after, days: when.minDays })
      : d('freeze.monthEnd', { before, after });
  };
  return {
    register: 'freezes',
    singular: 'freeze',
    nameOf: ({ name }) => localized(name),
    add: d('freeze.add'),
    none: d('freeze.none'),
    how: d('freeze.how'),
    prepare: (row) => {
      const { from, to, ...when } = Object(row.when);
      const timed = String(from).includes('T');
      return { ...row, when, timed, [timed ? 'times' : 'dates']: { from, to } };
    },
    tidy: ({ timed: _, dates, times, when, ...row }) => ({
      ...row,
      when: { ...Object(when), ...Object(dates ?? times) },
    }),
    fields: [
      { kind: 'line', name: 'name.zh', label: s('field.nameZh'), half },
      { kind: 'line', name: 'name.en', label: s('field.nameEn'), half },
      {
        kind: 'choice',
        name: 'when.kind',
        label: d('freeze.period'),
        choices: choicesOf(['span', 'month-end', 'holidays'], (kind) =>
          kind === 'span' ? d('freeze.span') : t(`freezeKind.${kind}`),
        ),
        initially: 'span',
      },
      { kind: 'date', name: 'dates.from', label: s('terms.from'), half, when: hasDates },
      { kind: 'date', name: 'dates.to', label: s('terms.to'), half, when: hasDates },
      { kind: 'instant', name: 'times.from', label: s('field.start'), half, when: hasTimes },
      { kind: 'instant', name: 'times.to', label: s('field.end'), half, when: hasTimes },
      { kind: 'flag', name: 'timed', label: d('freeze.timed'), when: isSpan },
      { kind: 'number', name: 'when.before', label: d('freeze.before'), initially: '1', half, when: recurs },
      { kind: 'number', name: 'when.after', label: d('freeze.after'), initially: '1', half, when: recurs },
      {
        kind: 'pick',
        name: 'when.calendar',
        label: d('freeze.calendar'),
        choices: calendars,
        initially: calendars[0]?.value,
        half,
        when: recurs,
      },
      {
        kind: 'number',
        name: 'when.minDays',
        label: d('freeze.minDays'),
        initially: '3',
        half,
        when: (values) => values['when.kind'] === 'holidays',
      },
      { kind: 'heading', name: 'scope', label: d('freeze.scope'), hint: d('freeze.scopeHint') },
      { kind: 'entry', of: 'customers', name: 'customer', label: t('common.customer'), optional, half },
      { kind: 'entry', of: 'sites', name: 'site', label: t('common.site'), optional, half },
      { kind: 'flag', name: 'emergency', label: d('freeze.emergency') },
    ],
    columns: [
      [d('freeze.period'), periodOf],
      [
        d('freeze.scope'),
        ({ customer, site }) =>
          nameOf('sites', site) ?? nameOf('customers', customer) ?? d('freeze.everywhere'),
      ],
      [d('freeze.emergencies'), ({ emergency }) => d(emergency ? 'freeze.withApproval' : 'freeze.blocked')],
    ],
  };
};

export const Freezes = () => {
  const { t, s } = useRegisterContext();
  const d = useMessages(deliveryMessages);
  const page = useFreezes();
  return (
    <Stack>
      <RegisterList
        page={page}
        actionsOf={(row) => (
          <DialogButton
            label={s('field.delete')}
            aria-label={`${s('field.delete')}: ${page.nameOf(row)}`}
            miw="max-content"
            intro={<Text size="sm">{d('freeze.deleteHint', { name: page.nameOf(row) })}</Text>}
            form={{
              fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
              bodyOf: (values) => given(values, 'reason'),
            }}
            send={({ reason }) =>
              api.delete('/v1/registers/{name}/{id}', {
                params: { name: 'freezes', id: row.id },
                headers: reasonHeader(reason),
              })
            }
            changes={[]}
          />
        )}
      />
      <TextLink to="/upgrades" search={{ tab: 'windows' }} size="sm" w="fit-content">
        {d('freeze.siteCalendar')}
      </TextLink>
    </Stack>
  );
};
