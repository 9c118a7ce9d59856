import type { AnnualReview } from '@perennial/client/client';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { annualMessages, annualReviewPages } from '@perennial/features/customers/annual-review/messages';
import { offeredOptions } from '@perennial/features/customers/annual-review/rules';
import { quarterlyMessages } from '@perennial/messages/contracts/quarterly-report';
import { minorUnits } from '@perennial/messages/format/money';
import { useNavigate } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Codec, Field, FieldOf } from '../../../parts/form/fields.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';
import type { Contract } from '../../contracts/contract/index.ts';
import { useScenarioFields } from './what-if.tsx';

const changes = ['annual-reviews'];

type ReviewField = FieldOf<'/v1/contract-years/{id}/annual-reviews'>;

export const Submit = ({ year, contract }: { year: string; contract: Contract }) => {
  const s = useMessages(annualReviewPages);
  const a = useMessages(annualMessages);
  const r = useMessages(quarterlyMessages);
  const scenario = useScenarioFields(contract);
  const navigate = useNavigate();
  const currency = currencyOf(contract);
  const codec: Codec = { read: String, write: (text) => Math.round(Number(text) * minorUnits(currency)) };
  const rows = (
    name: 'benefits' | 'plan' | 'options',
    label: string,
    add: string,
    columns: Field[],
  ): ReviewField => ({
    kind: 'rows',
    name,
    label,
    add,
    columns,
    optional: true,
  });
  const fields: ReviewField[] = [
    { kind: 'text', name: 'summary', label: a('summary'), optional: true },
    {
      kind: 'number',
      name: 'nextFee',
      label: s('offeredFee', { currency }),
      hint: s('offeredFeeHint'),
      codec,
      optional: true,
    },
    {
      kind: 'number',
      name: 'downtimeCostPerHour',
      label: s('downtimeCost', { currency }),
      codec,
      optional: true,
    },
    rows('benefits', s('benefits'), s('addBenefit'), [
      { kind: 'line', name: 'what', label: a('item'), half: true },
      { kind: 'number', name: 'amount', label: s('amount', { currency }), codec, half: true },
      { kind: 'line', name: 'assumption', label: a('assumption') },
    ]),
    rows('plan', a('plan'), s('addAction'), [
      { kind: 'line', name: 'what', label: r('action') },
      { kind: 'entry', of: 'people', name: 'owner', label: r('owner'), half: true },
      { kind: 'date', name: 'dueOn', label: r('dueOn'), half: true },
    ]),
    rows('options', s('options'), s('addOption'), [
      { kind: 'line', name: 'name', label: s('optionName'), half: true },
      { kind: 'number', name: 'feeChangePct', label: s('feeChange'), half: true },
      ...scenario,
    ]),
  ];
  return (
    <DialogButton
      variant="filled"
      label={s('submit')}
      intro={s('submitIntro')}
      form={bind(fields, undefined)}
      send={async (body) => {
        const { no } = await postForm('/v1/contract-years/{id}/annual-reviews', {
          params: { id: year },
          body,
        });
        await navigate({ to: '/annual-reviews/$id', params: { id: no } });
      }}
      changes={changes}
    />
  );
};

const Decline = ({ no }: { no: string }) => {
  const s = useMessages(annualReviewPages);
  return (
    <DialogButton
      label={s('decline')}
      form={bind([{ kind: 'text', name: 'reason', label: s('reason') }], undefined)}
      send={(body) => postForm('/v1/annual-reviews/{no}/decline', { params: { no }, body })}
      changes={changes}
    />
  );
};

const Answer = ({ review: { no, state, currency, renewal } }: { review: AnnualReview }) => {
  const s = useMessages(annualReviewPages);
  const a = useMessages(annualMessages);
  const money = useMoney();
  const choices = offeredOptions(renewal.options).map(({ name = a('option.keep'), fee, option }) => ({
    value: String(option),
    label: fee === undefined ? name : `${name} · ${money(fee, currency)}`,
  }));
  return (
    <>
      {state === 'signed' ? <Decline no={no} /> : null}
      <DialogButton
        variant="filled"
        label={s('accept')}
        intro={s('acceptIntro')}
        form={{
          fields: [
            {
              kind: 'radios',
              name: 'option',
              label: a('option'),
              choices,
              initially: choices.length === 1 ? choices[0]?.value : undefined,
            },
          ],
          bodyOf: ({ option }) => ({ option: Number(option) }),
        }}
        send={(body) => api.post('/v1/annual-reviews/{no}/accept', { params: { no }, body })}
        changes={changes}
      />
    </>
  );
};

/** What the reader can do next. */
export const NextStep = ({ review }: { review: AnnualReview }) => {
  const s = useMessages(annualReviewPages);
  const { can } = useMe();
  const { no, state, choice, contract, renewal } = review;
  if (state === 'signed' || state === 'declined')
    return can('renewal.decide') && !review.hasNoOffer ? <Answer review={review} /> : null;
  if (review.next)
    return (
      <ButtonLink size="xs" to="/contracts/$id" params={{ id: review.next }}>
        {s('openNext')}
      </ButtonLink>
    );
  if (state === 'accepted') {
    if (!can('contract.write')) return null;
    const search = { renewal: no, from: renewal.from };
    return renewal.isAmendment ? (
      <ButtonLink size="xs" to="/contracts/$id/amend" params={{ id: contract }} search={search}>
        {s('openDraft')}
      </ButtonLink>
    ) : (
      <ButtonLink size="xs" to="/contracts/new" search={search}>
        {s('openDraft')}
      </ButtonLink>
    );
  }
  const approval = state === 'returned' ? undefined : (choice ?? review).approval;
  return (
    <>
      {state === 'accepting' && can('renewal.decide') ? <Decline no={no} /> : null}
      {approval ? (
        <ButtonLink size="xs" to="/approvals/$no" params={{ no: approval }}>
          {s('sign')}
        </ButtonLink>
      ) : null}
    </>
  );
};
