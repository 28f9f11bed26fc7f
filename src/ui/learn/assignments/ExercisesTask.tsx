/** A practice item: asks for the student's name, then shows the exercises that are drawn from it, one at a time. */

import { useId } from 'react';
import { exercisesOf, type PracticeItem } from '../../../assignments/index.ts';
import type { ExerciseId } from '../../../practice/index.ts';
import { Button } from '../../components/Button.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import content from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { submitForm } from '../../core/hosting/sandboxedFrame.ts';
import { useKeptState } from '../../core/keptState.ts';
import { ExerciseCard } from '../practice/ExerciseCard.tsx';
import { PrerequisiteLink } from '../practice/PrerequisiteLink.tsx';
import { useExercise } from '../practice/useExercise.tsx';
import styles from './Assignments.module.css';
import type { AssignmentSession } from './assignmentSession.ts';
import { useAssignmentState } from './currentAssignment.ts';
import { NameField } from './NameField.tsx';

interface ExercisesTaskProps {
  readonly session: AssignmentSession;
  readonly item: PracticeItem;
  /** The item's position. */
  readonly index: number;
  readonly onBack: () => void;
}

export function ExercisesTask(props: ExercisesTaskProps) {
  const { name, isNameFixed } = useAssignmentState(props.session).progress;
  return isNameFixed ? <Exercises key={name} {...props} /> : <NameForm {...props} />;
}

function NameForm({ session, onBack }: ExercisesTaskProps) {
  const texts = useMessages().assignments;
  const formId = useId();
  const { name } = useAssignmentState(session).progress;
  return (
    <form
      id={formId}
      onSubmit={(event) => {
        event.preventDefault();
        session.fixName(name);
      }}
    >
      <p className={content.intro}>{texts.askName}</p>
      <NameField session={session} />
      <DialogActions>
        <Button kind="quiet" onClick={onBack}>
          {texts.backToTasks}
        </Button>
        <Button kind="primary" form={formId} onClick={(event) => submitForm(event.currentTarget.form)}>
          {texts.fixName}
        </Button>
      </DialogActions>
    </form>
  );
}

function Exercises({ session, item, index, onBack }: ExercisesTaskProps) {
  const { overlay } = useApp();
  const messages = useMessages();
  const texts = messages.assignments;
  const { name, items } = useAssignmentState(session).progress;
  const answers = items[index]?.answers ?? [];
  const [position, setPosition] = useKeptState('exercisesTask.position', Math.max(0, answers.indexOf(undefined)));
  // The list has `item.count` exercises, so the position is in range.
  const { exercise, placeholder } = useExercise(exercisesOf(session.digest, index, item, name)[position] as ExerciseId);
  const isLast = position === item.count - 1;
  return (
    <>
      <div className={styles.exerciseBar}>
        <span role="status">{texts.exerciseNumber(position + 1, item.count, name)}</span>
        {exercise && <PrerequisiteLink kind={exercise.kind} onLeave={() => overlay.getState().close('assignmentTasks')} />}
        {position > 0 && (
          <Button kind="quiet" onClick={() => setPosition(position - 1)}>
            {texts.previous}
          </Button>
        )}
        <Button kind="quiet" onClick={onBack}>
          {texts.tasks}
        </Button>
      </div>
      {exercise === undefined ? (
        placeholder
      ) : (
        <ExerciseCard
          exercise={exercise}
          choice={answers[position]}
          onAnswer={(choice) => session.answerExercise(name, index, position, choice)}
        >
          <Button kind="primary" onClick={isLast ? onBack : () => setPosition(position + 1)}>
            {isLast ? texts.backToTasks : messages.practice.next}
          </Button>
        </ExerciseCard>
      )}
    </>
  );
}
