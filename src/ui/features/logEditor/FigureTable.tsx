/** The figure of a question: its logs as a table of terms, and its current term. */
import type { QuestionFigure } from '../../../assignments/index.ts';
import { cellVerdictOf, type FigureVerdict } from '../../../figures/index.ts';
import { namesOf } from '../../../i18n/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { Entry, LogTable } from './LogTable.tsx';

/** @param verdict marks the entries that are safe or break a rule */
export function FigureTable({
  figure,
  verdict,
}: {
  readonly figure: QuestionFigure;
  readonly verdict?: FigureVerdict | undefined;
}) {
  const messages = useMessages();
  const texts = messages.exams;
  return (
    <>
      {figure.term !== undefined && <p>{texts.currentTerm(figure.term)}</p>}
      <LogTable
        aria-label={texts.alternative}
        names={namesOf(figure)}
        columns={Math.max(1, ...figure.logs.map((log) => log.length))}
        renderCell={(cell) => {
          const term = figure.logs[cell.member - 1]?.[cell.index - 1];
          const mark = cellVerdictOf(figure, verdict, cell);
          return (
            term && (
              <Entry term={term} mark={mark}>
                {term}
                {mark && <span className="visually-hidden">, {messages.logEditor.marks[mark]}</span>}
              </Entry>
            )
          );
        }}
      />
    </>
  );
}
