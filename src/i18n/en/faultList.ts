/** The list of active faults in the Faults popup. */

export const faultList = {
  active: 'Active faults',
  none: 'None. Click a member, a link or a message to inject one, or type “fault --help” in the console. For a split vote, click a follower.',
  repair: 'Repair',
  repairOf: (fault: string) => `Repair: ${fault}`,
  repairAll: 'Repair all',
  pending: 'Ends on Play',
  inPast: 'These were active at the playhead. Repairing one starts a new branch there.',
};
