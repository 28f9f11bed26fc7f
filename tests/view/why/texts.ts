/** The explanations' sentences in each language, as the page words them. */
import { ENGLISH, formatWhy, type Messages, type WhyTexts } from '../../../src/i18n/index.ts';
import { zh } from '../../../src/i18n/zh/index.ts';
import { formatClock } from '../../../src/ui/core/format/formatTime.ts';

const textsIn = (messages: Messages): WhyTexts => formatWhy(messages, formatClock);

export const TEXTS = { en: textsIn(ENGLISH), zh: textsIn(zh) };
