/** The list of active faults in the Faults popup. */

export const faultList = {
  active: 'Active faults',
  none: 'None. Click a member, a link or a message to inject one, or type “fault --help” in the console.',
  undo: 'Undo',
  undoOf: (fault: string) => `Undo: ${fault}`,
  undoAll: 'Undo all',
  pending: 'Ends on Play',
  inPast: 'These were active at the playhead. Undoing one starts a new branch there.',
};
