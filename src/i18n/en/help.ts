/** Messages of the help dialog. */

export const help = {
  title: 'etcd and Raft, reimplemented in this tab',
  etcd: 'etcd is a distributed key-value store: Kubernetes keeps all of its state in it. Every member holds a replica of the data, so the cluster stays available when a minority fails. The leader orders all writes, and a write is committed once a quorum has persisted it.',
  first: 'Start here: crash the leader and watch the others elect a new one.',
  /**
   * @param latency in ms, or a range
   * @param speed such as 1/50
   */
  slow: (latency: string, speed: string) =>
    `Playback is slowed down on purpose. A message takes about ${latency} ms, too short to see, so single requests and elections play at ${speed} speed, and idle periods faster.`,
  example: 'In the cluster that the page opens with, the keys name and color are example data.',
  legend: 'Legend',
  colour: 'Colour and number show the term. Members learn of a new term from messages.',
  red: 'Red marks an injected fault.',
  controls: 'Controls',
  link: 'Click a link to cut it, and again to heal it.',
  wall: 'To partition the network, drag a member away, draw a loop around some, or draw a line. Click the wall’s ✕ to heal it.',
  member: 'Click a member to open its menu.',
  type: 'Type etcdctl commands: put, get, del, watch.',
  time: 'Drag along the timeline to rewind to any point, even before a crash.',
  keys: 'Keyboard shortcuts',
  singleKeys: 'Single-key shortcuts',
  singleKeysNote: 'Letters, digits and punctuation. Switch them off if they conflict with a screen reader or speech input.',
  /** Descriptions of the rows of src/ui/core/keyboard/shortcutTable.ts. */
  shortcuts: {
    search: 'search actions, lessons and terms (⌘ K on a Mac)',
    play: 'play or pause',
    step: 'previous or next step',
    stepEvent: 'next event',
    goToAnnotation: 'previous or next note; in the timeline, one second back or forward',
    goToMarker: 'in the timeline: previous or next marker',
    annotate: 'add a note or question',
    focusConsole: 'focus the console',
    otherConsole: 'in the console: open a second console, or switch between the two',
    toggleStore: 'switch between the Raft log and the Store',
    toggleStoreDetails: 'open or close the Store’s keys, watches or leases',
    togglePanel: 'open or close a panel',
    again: 'replay your latest command or fault, more slowly',
    backToLive: 'back to live',
    undo: 'undo the last action',
    toggleInspector: 'open or close the inspector',
    backFromCause: 'in the inspector: return from a cause',
    toggleTimeline: 'switch between the Raft log and the timeline',
    maximize: 'maximize the region with the focus or the pointer; Esc restores the layout',
    chooseAnswer: 'choose the answer with that letter',
    leave: 'cancel the current action, or go back to live',
    help: 'open this help',
  },
  glossary: 'Glossary',
};
