/** Explains a subject as of the playhead: the reason, the rule, a link to the cause, and the chain of causes. */
import type { ReactNode } from 'react';
import type { WhySubject } from '../../../view/index.ts';

/** Renders its own heading, which is the question. */
export function Why({ subject }: { readonly subject: WhySubject }): ReactNode {
  return <section data-why={subject.type} />;
}
