/** The desktop layout: the tabs of the views, and maximizing regions. */
export const workbench = {
  store: 'Store',
  moreViews: (selected?: string) => (selected === undefined ? 'More views' : `${selected}, more views`),
  sequenceTab: 'Sequence',
  chooseView: 'Choose a view',
  showInStore: 'Show in Store',
  tabs: { console: 'Console', timeline: 'Timeline', sequence: 'Sequence diagram', events: 'Events', history: 'Client history' },
  branches: (count: number) => `${count} branches`,
  maximize: {
    stage: 'Maximize the cluster diagram',
    view: 'Maximize the view',
    quorum: 'Maximize the list of changes',
    panel: 'Maximize the panel',
    console: 'Maximize the console',
  },
  restore: 'Restore the layout',
};
