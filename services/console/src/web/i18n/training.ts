import { training as en } from '@perennial/messages/en/pages/training';
import { surveyMessages } from '@perennial/messages/survey';
import { trainingMessages } from '@perennial/messages/training';
import { translator } from '@perennial/messages/translate';
import { training as zhCN } from '@perennial/messages/zh-CN/pages/training';
import { useMessages } from './hooks.ts';

const pageMessages = translator(en, zhCN);

/** The texts of the pages, those that they share with printed documents, and those of surveys. */
export const useTrainingT = () =>
  [useMessages(pageMessages), useMessages(trainingMessages), useMessages(surveyMessages)] as const;
