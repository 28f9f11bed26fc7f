/** Messages of the menus and the command palette. A command that is also a button elsewhere uses that button's label. */
import { lazyGroup } from './lazyGroup.ts';

export const commands = {
  groups: {
    page: 'Page',
    playback: 'Playback',
    quickActions: 'Quick action',
    panels: 'Panel',
    members: 'Member',
    links: 'Link',
    lessons: 'Lesson',
    tutorial: 'Tutorial',
    exhibits: 'Demonstration',
    glossary: 'Glossary',
  },
  newCluster: 'New cluster',
  membership: 'Membership',
  memberChanges: { promote: 'Promote a learner', replace: 'Replace a member', remove: 'Remove a member' },
  clients: 'Clients',
  needsLocalServer: 'Only available when etcdscope is served from your own machine',
  grade: 'Grade submissions…',
  scenes: 'Scenes',
  setGoal: 'Set a goal…',
  editGoal: 'Edit the goal…',
  save: 'Save this run',
  compare: 'Compare side by side',
  assignments: 'Assignments…',
  assignmentsNote: 'Set homework with one link',
  compareSaved: 'With a saved run',
  compareSavedNote: 'Choose it in the list, from its ⋯ menu',
  compareBranch: (name: string) => `With the branch “${name}”`,
  goBack: 'Go back',
  previousCluster: 'Back to the previous cluster',
  layout: 'Layout',
  maximize: 'Maximize',
  resetLayout: 'Reset to the default layout',
  stepEvent: 'Next event',
  withSubject: (subject: string, action: string) => `${subject}: ${action}`,
  palette: {
    title: 'Search actions, lessons and terms',
    placeholder: 'crash n2, Figure 8, quorum, 任期 …',
    noResults: 'No results. Try fewer words, in English or Chinese.',
    unavailable: (command: string) => `No longer possible: ${command}`,
    close: 'Close',
  },
};

export const commandMessages = lazyGroup('commands', commands);
