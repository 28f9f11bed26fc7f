/** Messages of a scene's task, and of links that name a lesson or scene. */

export const contentLinks = {
  task: 'Scene task',
  hideTask: 'Hide the task',
  copy: 'Copy link',
  copied: 'Copied',
  unknown: {
    lesson: (id: string) => `There is no lesson “${id}”`,
    drill: (id: string) => `There is no drill “${id}”`,
    scene: (id: string) => `There is no scene “${id}”`,
    lab: (id: string) => `There is no switch “${id}”`,
  },
  choose: 'The link may be mistyped or out of date. Choose from this list, or later from Learn.',
};
