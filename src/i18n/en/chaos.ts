/** Messages for Chaos: random faults from a seed. */

export const chaos = {
  title: 'Chaos',
  command: 'Chaos…',
  commandNote: 'Random faults from a seed',
  description: 'About one random fault per virtual second, each repaired within 3.5 s. The same seed gives the same faults.',
  fields: { seed: 'Seed', duration: 'Duration (s)' },
  invalid: (field: string, min: number, max: number) => `${field}: enter a whole number from ${min} to ${max}.`,
  start: 'Start chaos',
  stop: 'Stop chaos',
  started: (seed: number, seconds: number) =>
    `Started chaos with seed ${seed} for ${seconds} virtual seconds. Stop it under Faults.`,
  running: (seconds: number) => `Running: ${seconds} s left`,
  stopped: 'Chaos has stopped.',
  faultsRemain: 'Chaos has stopped, but faults are still active.',
  heal: 'Heal all faults',
};
