/** Loads an exercise from the generator's worker, which ends when the component unmounts. */
import { type ReactNode, useEffect, useState } from 'react';
import type { Exercise, ExerciseId } from '../../../practice/index.ts';
import { createRequestClient, type RequestOutcome } from '../../../workers/index.ts';
import { ChunkError } from '../../components/ChunkError.tsx';
import { useMessages } from '../../core/appContext.tsx';

interface LoadedExercise {
  /** Undefined until this very exercise has arrived. */
  readonly exercise: Exercise | undefined;
  /** To show in its place: that it is loading, or why it has failed. */
  readonly placeholder: ReactNode;
}

export function useExercise({ kind, seed }: ExerciseId): LoadedExercise {
  const texts = useMessages().practice;
  const [client] = useState(() => createRequestClient('exercise'));
  const [latest, setLatest] = useState<ExerciseId & { readonly outcome: RequestOutcome<'exercise'> }>();
  useEffect(() => client.stop, [client]);
  useEffect(
    () => client.request({ kind, seed }, { onOutcome: (outcome) => setLatest({ kind, seed, outcome }) }),
    [client, kind, seed],
  );
  const outcome = latest?.kind === kind && latest.seed === seed ? latest.outcome : undefined;
  if (outcome?.ok !== false) return { exercise: outcome?.value, placeholder: <p>{texts.loading}</p> };
  const { isMissing, failure } = outcome.error;
  return { exercise: undefined, placeholder: isMissing ? <ChunkError /> : <p role="alert">{texts.failed(failure)}</p> };
}
