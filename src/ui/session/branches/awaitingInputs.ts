/** After a reload, repeats the lines and actions that were waiting for their branch when the page was unloaded. */
import type { Run } from '../../../workers/index.ts';
import { onNextPrompt } from '../../core/actions/onNextPrompt.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { AwaitingInput } from '../../core/stores/branches.ts';
import type { PageStateStore } from '../../core/stores/pageState.ts';

export async function repeatAwaitingInputs(app: AppServices, inputs: readonly AwaitingInput[]): Promise<void> {
  if (inputs.length === 0) return;
  const { actions, branches, pageState, runs } = app;
  const { run } = runs.getState();
  // They must survive another reload too.
  branches.setState({ awaiting: inputs });
  await Promise.all([whenAtStoredPlayhead(run), whenPromptExists(pageState)]);
  branches.setState(({ awaiting }) => ({ awaiting: awaiting.filter((input) => !inputs.includes(input)) }));
  if (runs.getState().run !== run) return;
  for (const input of inputs) {
    if (input.type === 'line') pageState.getState().prompt?.submitIn?.(input.client, input.text);
    else Reflect.get(actions, input.name)?.(...input.args);
  }
}

/** A run that resumes from a checkpoint can move to an earlier time only once it has replayed that part. */
function whenAtStoredPlayhead(run: Run): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      const { phase, missing } = run.state();
      if (phase === 'starting' || missing !== undefined) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = run.subscribe(check);
    check();
  });
}

function whenPromptExists(pageState: PageStateStore): Promise<unknown> {
  if (pageState.getState().prompt !== undefined) return Promise.resolve();
  const prompt = new Promise((resolve) => onNextPrompt(pageState, resolve));
  pageState.setState({ needsPrompt: true });
  return prompt;
}
