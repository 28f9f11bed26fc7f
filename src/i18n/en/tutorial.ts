/** Messages of the article's companion. */

export const tutorial = {
  title: 'Article companion',
  section: (title: string) => `Article: ${title}`,
  correction: 'Note on the article',
  lesson: (title: string) => `Lesson: ${title}`,
  run: (step: number, all: number): string => (all === 1 ? 'Run the command' : `Run command ${step}/${all}`),
  actions: { open: 'Open the demonstration', play: 'Play', wait: 'Watch the cluster…', skip: 'Fast-forward' },
  failed: 'Failed',
  continue: 'Continue',
  finish: 'Finish, and choose a lesson',
  restart: 'Start over',
  list: 'Contents',
  previous: 'Previous topic',
  next: 'Next topic',
  leave: 'Leave the companion',
};
