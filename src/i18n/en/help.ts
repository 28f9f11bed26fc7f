/** Messages of the help dialog. */
import { lazyGroup } from './lazyGroup.ts';

export const help = {
  title: 'etcd and Raft, reimplemented in this tab',
  etcd: 'etcd is a small store of keys and values that other programs rely on: Kubernetes keeps its whole state in one. Several members hold the same data, so the store goes on when a few of them fail. One of them, the leader, puts all changes in order, and a change is committed once a quorum has it on disk.',
  first: 'Begin here: stop the leader, and watch the others elect a new one.',
  slow: 'The clock is slow on purpose. A message takes a hundredth of a second, too short to see, so time runs at 1/50 while something decides, and faster while nothing does.',
  example: 'The keys name and color are example data: the page wrote them itself, so that there is something to see.',
  see: 'What you see',
  colour: 'Colour is the term, with its number beside it. A new term spreads with its messages.',
  shape: 'Shape is the role: a filled disc with a crown leads, a ring follows, a split ring collects votes.',
  fill: 'Fill is what a member knows of an entry: dashed in memory, tinted on its disk, solid committed, with a dot applied.',
  red: 'Red is a fault that somebody made.',
  timer: 'The arc is a follower’s patience. When it has run out, it asks for votes.',
  act: 'What you can do',
  link: 'Click a link to cut it, click again to heal it.',
  wall: 'Drag across the empty stage: a wall splits the cluster. Its label moves it, a click there takes it away.',
  member: 'Click a member for what can be done to it.',
  type: 'Type etcdctl commands: put, get, del, watch.',
  time: 'Drag in the timeline to see any moment again, also before a crash.',
  keys: 'Keys',
  /** Descriptions of the rows of src/ui/core/shortcutTable.ts. */
  shortcuts: {
    play: 'play, pause',
    step: 'back or on to the next decision',
    stepEvent: 'the next thing that happens at all',
    goToAnnotation: 'to the mark before or the next; in the timeline a second back or on',
    annotate: 'say something at this moment',
    moveWall: 'at a split’s label: move it, Enter puts it there',
    focusConsole: 'type a command',
    otherConsole: 'in the console: open a second console, or switch between the two',
    togglePanel: 'open and close the panels at the right',
    backToLive: 'back to live',
    undo: 'undo what was done last',
    leave: 'leave what waits for a click, or the past',
    help: 'this page',
  },
  words: 'What the words mean',
  close: 'Close',
};

export const helpMessages = lazyGroup('help', help);
