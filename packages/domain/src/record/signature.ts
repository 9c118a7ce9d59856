import type { ApprovalSubject } from '../approval/rules.ts';
import { isStandard, type RecordSignature, type RecordType, type StandardType, statesOf } from './define.ts';

export type SignedType = StandardType & { signature: RecordSignature };

export const isSigned = (type: RecordType): type is SignedType =>
  isStandard(type) && type.signature !== undefined;

/** The type of an approval's subject has only letters. */
export const subjectOf = ({ name }: RecordType): ApprovalSubject =>
  name.replaceAll('-', '') as ApprovalSubject;

/** Returns what is wrong with a definition, such as a transition that would bypass the signature. */
export const signatureFaults = (type: SignedType): string[] => {
  const { name, fields, transitions, closedStates, labels } = type;
  const { waitsIn, approved, rejected } = type.signature;
  const [first] = statesOf(type);
  const rules: [holds: boolean, fault: string][] = [
    [/^[a-z-]+$/.test(name), 'its name may have only small letters and hyphens'],
    [
      Object.values(fields).some(
        ({ kind, optional }) => ['customer', 'contract'].includes(kind) && !optional,
      ),
      'it needs a required customer or contract field',
    ],
    [new Set([waitsIn, approved, rejected]).size === 3, 'waitsIn, approved and rejected must differ'],
    [first !== waitsIn && first !== approved, `a new record must not start as ${first}`],
    [!Object.values(transitions).flat().includes(approved), `no transition may lead to ${approved}`],
    [
      [waitsIn, approved].every((state) => transitions[state]?.length === 0),
      `no transition may leave ${waitsIn} or ${approved}`,
    ],
    [
      closedStates.includes(approved) && !closedStates.includes(waitsIn),
      `closedStates must have ${approved} but not ${waitsIn}`,
    ],
    [
      Object.values(labels).every((texts) => 'statement' in texts),
      'its labels need a statement in each language',
    ],
  ];
  return rules.filter(([holds]) => !holds).map(([, fault]) => fault);
};

export const isLocked = ({ signature }: StandardType, { state }: { state?: string }): boolean =>
  signature !== undefined && (state === signature.waitsIn || state === signature.approved);
