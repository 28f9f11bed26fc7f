/** The entry of the lazy chunk of Figure 2's rules. */
export {
  decisionOfEvent,
  decisionOfFlight,
  decisionsOfStep,
  figure2StateOf,
  findUse,
  firstBrokenDecision,
  storedStateOf,
} from '../../view/index.ts';
