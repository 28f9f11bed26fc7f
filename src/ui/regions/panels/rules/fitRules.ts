/** Fits the rules of a decision into the docked panel. The text of a rule that has decided is never left out. */

/** From the most detail to the least. `checks`: the rules that only passed. `sentences`: all but that of the main rule. */
const OMISSIONS = ['', 'checks', 'checks sentences'];

/** Leaves out as little as lets the box do without scrolling. */
export function fitRules(box: HTMLElement, mayOmit: boolean): void {
  for (const omitted of OMISSIONS) {
    box.dataset.omits = omitted;
    if (!mayOmit || box.scrollHeight <= box.clientHeight) return;
  }
}
