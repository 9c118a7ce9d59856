import { defineKind } from '../kind.ts';

export const ctiKind = defineKind('cti', {}, {});
