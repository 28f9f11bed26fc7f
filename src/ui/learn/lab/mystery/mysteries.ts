/** The switches of *Find the bug*: those whose mistake shows in the values of a single decision. */
import type { UnsafeSwitch } from '../../../../workers/index.ts';
import { listSwitches } from '../../../components/unsafe/switchTable.ts';

export const MYSTERIES: readonly UnsafeSwitch[] = listSwitches(({ mystery }) => mystery !== undefined, 'mystery');
