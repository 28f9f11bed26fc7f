/** Simulates an exhibit's task in a worker, which ends when the component unmounts. */

import { createElement, type ReactNode, useEffect, useRef, useState } from 'react';
import { type ExhibitClient, type ExhibitResults, type ExhibitTask, startExhibitClient } from '../../../workers/index.ts';
import { ChunkError } from '../../components/ChunkError.tsx';
import { useMessages } from '../../core/appContext.tsx';

interface Simulation<Task extends ExhibitTask> {
  /** The latest result with its task, which may be an earlier one. Undefined: there is none yet, or the worker has failed. */
  readonly done: { readonly task: Task; readonly result: ExhibitResults[Task['type']] } | undefined;
  /** The placeholder shown while there is no result. */
  readonly status: ReactNode;
}

/** @param task is simulated again whenever its identity changes */
export function useSimulation<Task extends ExhibitTask>(task: Task): Simulation<Task> {
  const messages = useMessages();
  const [done, setDone] = useState<Simulation<Task>['done']>();
  const [failure, setFailure] = useState<{ readonly failure: string; readonly isMissing: boolean }>();
  const client = useRef<ExhibitClient<Task>>(undefined);
  useEffect(() => {
    client.current = startExhibitClient<Task>((finished, result) => setDone({ task: finished, result }), setFailure);
    return client.current.dispose;
  }, []);
  useEffect(() => client.current?.run(task), [task]);
  if (failure === undefined) return { done, status: messages.exhibits.simulating };
  return { done: undefined, status: failure.isMissing ? createElement(ChunkError) : failure.failure };
}
