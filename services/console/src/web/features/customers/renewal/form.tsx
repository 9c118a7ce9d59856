import { Alert } from '@mantine/core';
import type { Contract, RenewalStatus } from '@perennial/client/client';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { feeChangeText, renewalMessages } from '@perennial/features/customers/renewal/messages';
import { nextTerm } from '@perennial/features/customers/renewal/rules/next-contract';
import { renewedTitle } from '@perennial/features/customers/renewal/rules/renewed-title';
import { minorUnits } from '@perennial/messages/format/money';
import { localTitle } from '@perennial/messages/format/name';
import { postForm } from '../../../api/client.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { scaled } from '../../../parts/form/codecs.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { FieldOf } from '../../../parts/form/fields.ts';

/** A change by more than this share is probably a typing error. */
const doubtfulChange = 0.3;

const FeeChange = ({ fee, contract: { annualFee } }: { fee: number; contract: Contract }) => {
  const [r, locale] = [useMessages(renewalMessages), useLocale()];
  if (!annualFee?.amount || !(fee > 0)) return null;
  const { amount: oldFee, currency } = annualFee;
  const isDoubtful = Math.abs(fee / oldFee - 1) > doubtfulChange;
  return (
    <Alert color={isDoubtful ? 'orange' : 'gray'} role="status" p="xs" translate="no">
      {feeChangeText({ fee, oldFee, currency }, locale)} {isDoubtful ? r('checkFee') : null}
    </Alert>
  );
};

export const Renew = ({
  contract,
  status: { latest, reviewOffer, hasOwner, isHeld },
}: {
  contract: Contract;
  status: RenewalStatus;
}) => {
  const [r, locale] = [useMessages(renewalMessages), useLocale()];
  const currency = currencyOf(contract);
  const codec = scaled(minorUnits(currency));
  const term = latest && latest.from > contract.to ? latest : nextTerm(contract);
  const fee = reviewOffer?.fees[0] ?? latest?.fee ?? contract.annualFee?.amount;
  const title = localTitle(contract, locale);
  const fields: FieldOf<'/v1/contracts/{id}/renewal'>[] = [
    {
      kind: 'number',
      name: 'fee',
      label: r('field.fee', { currency }),
      codec,
      initially: fee ? codec.read(fee) : '',
    },
    {
      kind: 'slot',
      name: 'change',
      label: '',
      render: (values) => <FeeChange fee={Number(codec.write(values.fee ?? ''))} contract={contract} />,
    },
    { kind: 'date', name: 'from', label: r('field.from'), initially: term.from, half: true },
    { kind: 'date', name: 'to', label: r('field.to'), initially: term.to, half: true },
    {
      kind: 'line',
      name: 'title',
      label: r('field.title'),
      initially: latest?.title,
      placeholder: title && renewedTitle(title, contract, term),
      optional: true,
    },
    { kind: 'flag', name: 'onPaper', label: r('field.onPaper'), optional: true },
    {
      kind: 'note',
      name: 'paperRise',
      label: r('paperRise'),
      when: (values) =>
        hasOwner &&
        Boolean(values.onPaper) &&
        Number(codec.write(values.fee ?? '')) > (contract.annualFee?.amount ?? 0),
    },
    {
      kind: 'note',
      name: 'unreachable',
      label: r(hasOwner ? 'held' : 'noOwner'),
      warns: true,
      when: ({ onPaper }) => !onPaper && (isHeld || !hasOwner),
    },
  ];
  return (
    <DialogButton
      start="renewal"
      label={r(latest?.state === 'pending' ? 'change' : 'renew')}
      submit={r('submit')}
      intro={r('intro')}
      form={bind(fields, undefined)}
      send={(body) => postForm('/v1/contracts/{id}/renewal', { params: { id: contract.id }, body })}
      changes={[]}
    />
  );
};
