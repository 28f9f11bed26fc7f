/** Messages of the lesson editor. The compiler's own are English. */

export const lessonEditor = {
  title: 'Write a lesson',
  menuNote: 'From an example, a built-in lesson or this run',
  close: 'Close the editor',
  guide: 'Guide',
  guideUrl: 'guide/lessons.html',
  loading: 'Loading the editor…',
  example: 'Start with an example',
  exampleNote: 'A short lesson, with comments that explain it.',
  copy: 'Edit a copy',
  original: 'Lesson to copy',
  fromRun: 'From this run',
  fromRunNote: 'Your commands, faults and notes become steps.',
  leaveLessonFirst: 'Leave the open lesson first, with its × button.',
  cannotStart: (reason: string) => `No lesson could be made: ${reason}`,
  openFile: 'Open a YAML file…',
  allDrafts: 'New or open…',
  untitled: 'Untitled',
  source: 'The lesson’s YAML',
  keys: 'Tab indents. To leave the editor, press Esc, then Tab.',
  completions: 'Completions',
  insert: 'Insert',
  /** The text in «» is selected. */
  snippets: {
    caption: { name: 'Caption', yaml: '- say: "«Your caption»"' },
    question: {
      name: 'Question',
      yaml: `- ask: "«Your question»"
  answers:
    - text: "The right answer"
      isRight: true
      why: "Why it is right"
    - text: "A wrong answer"
      why: "Why it is wrong"`,
    },
    command: { name: 'Command', yaml: '- do:\n    - n1$ «put color blue»\n    - wait 200ms' },
    fault: { name: 'Fault', yaml: '# Also: start n3, isolate leader, cut 1-2, heal\n- do:\n    - «stop n3»\n    - wait 200ms' },
    wait: { name: 'Wait', yaml: '- do: wait «1s»' },
    challenge: {
      name: 'Challenge',
      yaml: `challenge:
  text: "«Crash a member, then make a put succeed.»"
  steps:
    - until: leader()
  goal: did(stop) > 0 && answered() > 0
  why: "A put needs only a majority."
  hints:
    - "Send the put to a running member."`,
    },
  },
  saveYaml: 'Save as YAML',
  share: 'Share lesson…',
  play: 'Close and play',
  compiling: 'Compiling…',
  ready: 'No errors. The player follows your cursor.',
  problem: (line: number, message: string) => `Line ${line}: ${message}`,
  notUpdated: (count: number) => `The player will update once ${count === 1 ? 'this error is' : `all ${count} errors are`} fixed.`,
  playsWithErrors: (count: number) =>
    `${count === 1 ? 'One check fails' : `${count} checks fail`}. The preview still follows your cursor.`,
  usesLastGood: 'Sharing, class and homework use the last good version.',
  noGoodVersion: 'Fix the errors before you share or present it.',
  refusals: {
    size: 'A lesson can have at most 1 MB of text.',
    time: 'Compiling was stopped after 30 seconds. Shorten the waits, or remove a workload or a loop.',
  },
  unavailable: 'The compiler could not be loaded. Check your connection, and try again.',
  notInThisFile: 'This copy of etcdscope has no lesson editor. Use the website or the full etcdscope.html.',
  stored: 'Autosaved in this browser.',
  mayEvict: 'Autosaved, but the browser may delete it. Keep a YAML copy.',
  notStored: 'This browser could not store the draft. Save it as YAML before you leave.',
};
