/** The entry of the lazy chunk of Figure 2's rules. */
export { decisionAt, decisionOfEvent, decisionOfFlight, figure2StateOf, findUse } from '../../view/index.ts';
